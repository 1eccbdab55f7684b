import type { Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import type { Design } from '#core/model/design.ts';
import { applyFix } from '#core/rules/fixDesign.ts';
import type { Finding } from '#core/rules/rule.ts';
import { connectNewServers } from '#kinds/common/index.ts';
import type { Remedy, RemedyContext } from '#kinds/contract/remedy.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import { engine } from '#engine/engine.ts';
import { withFollowUpEdits } from '#engine/withFollowUpEdits.ts';

const followUps = withFollowUpEdits(engine.kinds, engine.analyze);

/** The remedies (design changes that improve resilience) that the element kinds offer for a design. */
export function remediesOf(design: Design): readonly Remedy[] {
  const { index, paths, managers } = engine.analyze(design);
  const addNodeTo =
    (clusterId: string): Edit =>
    (current, newId) => {
      const verdict = engine.dropVerdict(current, { new: 'server' }, clusterId);
      return verdict.ok ? verdict.edit(current, newId) : current;
    };
  const actionOf: RemedyContext['actionOf'] = (elementId, actionId) =>
    engine.actions(design, elementId).find(({ id }) => id === actionId);
  const singleFeedIds = new Set(resilienceOfKinds.flatMap((kind) => kind.singleFeedIds?.(index) ?? []));
  return resilienceOfKinds
    .flatMap((kind) => kind.remedies?.({ index, paths, managers, singleFeedIds, addNodeTo, actionOf }) ?? [])
    .map((remedy) => ({ ...remedy, edit: followUps.edit(withConnectedServers(remedy.edit)) }));
}

/** The first fix of each unwaived error and warning. Fixes of info findings are omitted, because the remedies cover them. */
export function fixesAsRemedies(design: Design): readonly Remedy[] {
  const check = (one: Design): readonly Finding[] => engine.analyze(one).findings;
  return check(design).flatMap((finding) => {
    const { ruleId, elementId, severity, waived } = finding;
    const fix = finding.fix ?? finding.alternatives?.[0];
    if (!fix || waived !== undefined || severity === 'info') return [];
    const edit: Edit = (current, newId) => applyFix(current, fix, { runChecks: check, newId });
    return {
      id: `${FIX_PREFIX}${ruleId} ${elementId} ${fix.label}`,
      label: fix.label,
      edit: withConnectedServers(edit),
    };
  });
}

function withConnectedServers(edit: Edit): Edit {
  return (design, newId) => {
    const { index } = engine.analyze(design);
    return buildEdit(index.catalog, (builder) => connectNewServers(builder, index))(edit(design, newId), newId);
  };
}

export const FIX_PREFIX = 'fix ';
