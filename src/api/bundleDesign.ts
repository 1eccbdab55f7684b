import type { BundleEntry } from '#bundle/files/bundleEntry.ts';
import type { BundleProgress } from '#bundle/printBundle.ts';
import type { Design } from '#core/model/design.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { printImage } from '#diagram/image/printImage.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { figureIn } from '#figures/figure.ts';
import { layOutInAnyStyle } from '#figures/layOutFigure.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';
import { QuorateError } from './errors.ts';
import { layOutInThread, valueOf } from './renderDesign.ts';

/** The fraction of the progress bar that the diagram layout takes up. */
const LAYOUT_SHARE = 0.3;

/** The files of the configuration bundle, sorted by path. */
export async function bundleDesign(
  design: Design,
  onProgress?: (progress: BundleProgress) => void,
): Promise<readonly BundleEntry[]> {
  onProgress?.({ doing: 'Checking the design', done: 0 });
  const analysis = engine.analyze(design);
  const errors = analysis.findings.filter(isBlocking);
  if (errors.length > 0) {
    const problems = errors.map(({ ruleId, message, remedy }) => ({ place: ruleId, message: `${message} ${remedy}` }));
    throw new QuorateError('design-has-errors', problems);
  }
  const figure = figureIn(engine, engine.analyze(withoutSecrets(design, engine.catalog)), { style: 'docs' });
  const onLayout = (done: number): void => onProgress?.({ doing: 'Laying out the diagram', done: done * LAYOUT_SHARE });
  onLayout(0);
  const { layout, diagram, style } = valueOf(await layOutInAnyStyle(figure, layOutInThread(onLayout)));
  const svg = printImage(layout, diagram, { style, theme: 'light' });
  const bundle = generator.bundle(analysis, {
    images: { svg: svg.text },
    onProgress: ({ doing, done }) => onProgress?.({ doing, done: LAYOUT_SHARE + done * (1 - LAYOUT_SHARE) }),
  });
  if (bundle.ok) return bundle.value.entries;
  const { elementId = '', message } = bundle.error;
  throw new QuorateError('cannot-generate', [{ place: design.elements[elementId]?.name ?? '', message }]);
}
