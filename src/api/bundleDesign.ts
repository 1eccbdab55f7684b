import type { BundleEntry } from '../bundle/files/bundleEntry.ts';
import { BUNDLE_DIAGRAM } from '../bundle/printBundle.ts';
import type { Design } from '../core/model/design.ts';
import { printDesign } from '../core/model/printDesign.ts';
import { isBlocking } from '../core/rules/runRules.ts';
import { engine } from '../engine/engine.ts';
import { generator } from '../engine/generator.ts';
import { QuorateError } from './errors.ts';
import { drawSvg } from './renderDesign.ts';

/** The files of the configuration bundle, sorted by path. */
export async function bundleDesign(design: Design): Promise<readonly BundleEntry[]> {
  const analysis = engine.analyze(design);
  const errors = analysis.findings.filter(isBlocking);
  if (errors.length > 0) {
    const problems = errors.map(({ ruleId, message, remedy }) => ({ place: ruleId, message: `${message} ${remedy}` }));
    throw new QuorateError('design-has-errors', problems);
  }
  const svg = await drawSvg(engine.draw(analysis), BUNDLE_DIAGRAM, { metadata: printDesign(design) });
  const bundle = generator.bundle(analysis, { pictures: { svg: svg.text } });
  if (bundle.ok) return bundle.value.entries;
  const { elementId = '', message } = bundle.error;
  throw new QuorateError('cannot-generate', [{ place: design.elements[elementId]?.name ?? '', message }]);
}
