import { patchElement } from '../../src/core/edits/edit.ts';
import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import { engine } from '../../src/engine/engine.ts';
import { elementsOf } from './findingsOf.ts';

/** An imported design with what a bundle needs: a target OS, the missing addresses, and a waiver for each error. */
export function completed(imported: Design): Design {
  let design = engine.setTargetOs('el-9')(imported, () => 'unused');
  for (const [at, { id, cidr }] of elementsOf(design, 'network').entries())
    if (cidr === '') design = patchElement(design, id, { cidr: `10.${at + 1}.0.0/24` });
  for (const [at, { id, ip }] of elementsOf(design, 'address').entries())
    if (ip === '') design = patchElement(design, id, { ip: `192.0.2.${at + 20}` });
  const waivers = engine
    .analyze(design)
    .findings.filter((finding) => isBlocking(finding) || finding.ruleId === 'common/value-not-imported')
    .map(({ ruleId, elementId }) => [waiverKey(ruleId, elementId), { ruleId, elementId, reason: 'Checked' }] as const);
  return { ...design, waivers: Object.fromEntries(waivers) };
}
