import type { AppliedEffect } from '#core/model/defect.ts';
import type { ElementBase } from '#core/model/element.ts';
import type { FileMistake } from '#core/model/imported.ts';
import type { RuleContext } from '#core/rules/rule.ts';
import { effectiveCib } from '../model/effectiveCib.ts';
import { Cluster, Member } from '../model/elements.ts';
import { importedCibOf } from '../model/importedCib.ts';
import { arrangeUnits } from '../model/units.ts';

/**
 * The effect that keeps imported resources from starting. The mistake has their Pacemaker ids, or else its message starts with
 * one. What the status shows as working is spared.
 */
export function stopResources(
  element: ElementBase,
  { effect, message }: FileMistake,
  { index, managed }: RuleContext,
): AppliedEffect | null {
  const cluster = index.find(Cluster, element.id);
  const cib = cluster && importedCibOf(cluster);
  if (!cluster || !cib || effect === null) return null;
  const memberIds = index
    .by(Member, 'clusterId', cluster.id)
    .toSorted((a, b) => a.nodeId - b.nodeId)
    .map(({ serverId }) => serverId);
  const { primitiveIds } = effectiveCib(cluster, arrangeUnits(managed, memberIds), memberIds);
  const elementIds = (effect?.elementIds ?? message.split(/,? /, 1)).flatMap((id) => {
    const own = managed.find(
      (one) => primitiveIds.get(one.id) === id && one.serverIds.some((server) => memberIds.includes(server)),
    );
    const works = cib.status?.running.some(
      (one) => one.id === id && (one.isPromoted || own?.form.type !== 'promotable'),
    );
    const atBoot = cib.resources.flatMap((one) =>
      one.id === id && one.form === 'primitive' ? (one.bootIds ?? []) : [],
    );
    // A link monitor belongs to its cluster, which runs without it.
    return works ? [] : [...(own?.elementIds.slice(0, 1) ?? []), ...atBoot].filter((one) => one !== cluster.id);
  });
  return { type: 'prevents-start', elementIds };
}
