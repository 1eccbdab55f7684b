import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { placementOf } from '#core/model/simulationState.ts';
import { shellCommand } from '#formats/shell.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import type { DrillNode, DrillWrite } from './deployment.ts';
import { hostNamesOf, type RunbookContext, type SimulatedGroup } from './runbookContext.ts';
import { wrapShell } from './wrapShell.ts';

/** The part of the drill script for `--full`. The simulation decides what must go on without each node. */
export function printFullDrill(context: RunbookContext): readonly ConfigLine[] {
  const { drillNodes, drillWrites } = context.deployment;
  const namesOf = (...ids: readonly ElementId[]): readonly string[] => hostNamesOf(ids, context);
  const line = (elementIds: readonly ElementId[], ...words: readonly (string | number)[]): readonly ConfigLine[] =>
    linesOf(wrapShell(`  ${shellCommand(...words)}`), ...elementIds);
  const groupOf = new Map(drillNodes.map((node) => [node, context.groups.find(({ index }) => index.get(node.hostId))]));
  const groups = [...new Set(groupOf.values())];
  const writes = merged(drillWrites).filter((write) => groups.some((group) => group && canWrite(write, group)));
  const nodes = namesOf(...drillNodes.map(({ hostId }) => hostId));
  const clients = namesOf(...writes.flatMap(({ hostIds }) => hostIds)).filter((name) => !nodes.includes(name));
  const drills = [...groupOf].flatMap(([node, group]) => {
    const { hostId, peerId, seconds } = node;
    return group
      ? { ...node, words: [...namesOf(hostId), ...namesOf(peerId), seconds, ...survivorsOf(node, group, writes)] }
      : [];
  });
  return [
    ...linesOf('\nif [ "$TARGET" = --full ]; then'),
    ...line([], 'begin_full_drill', context.slug, nodes.join(' '), ...clients),
    ...writes.flatMap(({ mountPoint, directory, user, hostIds, elementIds }, at) =>
      line(elementIds, 'keep_writing', at + 1, mountPoint, directory, user, ...namesOf(...hostIds)),
    ),
    ...drills.flatMap(({ hostId, words }) => line([hostId], 'drill_node', 'standby', ...words)),
    ...drills.flatMap(({ hostId, words, fencing }) => (fencing ? line([hostId], 'drill_node', fencing, ...words) : [])),
    ...linesOf('  exit 0\nfi'),
  ];
}

/** The hosts that mount the same storage at the same path write together. */
function merged(writes: readonly DrillWrite[]): readonly DrillWrite[] {
  const alike = groupBy(writes, (one) => JSON.stringify([one.storageId, one.mountPoint, one.directory, one.user]));
  return [...alike.values()].map((same) => ({
    ...same[0],
    hostIds: same.flatMap(({ hostIds }) => hostIds),
    elementIds: same.flatMap(({ elementIds }) => elementIds),
  }));
}

/** The numbers of the writes, as one word, and the resources that go on after the loss of the node. */
function survivorsOf(
  { hostId, resourceIds }: DrillNode,
  group: SimulatedGroup,
  writes: readonly DrillWrite[],
): readonly string[] {
  const lost = group.after({ type: 'fail', elementId: hostId }, 0);
  return [
    writes.flatMap((write, at) => (canWrite(write, lost) ? at + 1 : [])).join(' '),
    ...[...resourceIds].flatMap(([id, own]) => (placementOf(lost.simulation, id).startedOn.length > 0 ? own : [])),
  ];
}

function canWrite({ storageId, hostIds, elementIds }: DrillWrite, group: SimulatedGroup): boolean {
  const { index, managed, simulation } = group;
  if (!index.get(storageId)) return false;
  const mount = managed.find((resource) => elementIds.includes(resource.elementIds[0] ?? ''));
  const mounting = mount ? placementOf(simulation, mount.id).startedOn : hostIds;
  return mounting.some((id) => !simulation.failed.has(id) && group.offerOf(storageId, id).access === 'read-write');
}
