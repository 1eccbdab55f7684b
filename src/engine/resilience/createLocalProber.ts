import { memoize, once } from '#core/lazy.ts';
import { referencesOf } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { Server } from '#kinds/common/index.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import type { GroupAnalysis } from '../groupAnalysis.ts';
import { createProber, createSequencer, type Observe, type Prober } from './createProber.ts';
import { volumesOf } from './volumes.ts';
import { reportSubjectsOf, type ReportSubject } from './subjects.ts';

/** The volumes that are simulated together. Each block has a copy of the servers, so smaller ones do not pay. */
const BLOCK_SIZE = 4;

/**
 * Gives the results of `createPlainProber` with less work if the volumes are spread over many servers. Without a cluster manager, volumes do not
 * act on each other. They are then simulated in blocks, and a failure only in the blocks whose elements or servers it touches.
 */
export function createLocalProber<T>(group: GroupAnalysis, observe: Observe<T>): Prober<T> {
  const { all, classes, agreesWith } = volumesOf(group);
  const unlike = classes.reduce((count, { length }) => count - length + 1, all.length);
  const blockOf = new Map(all.flatMap((volume, at) => volume.map((id) => [id, Math.floor(at / BLOCK_SIZE)] as const)));
  const isInBlock = ({ element }: ReportSubject): boolean => blockOf.has(element.id);
  if (group.managers.length > 0 || unlike <= BLOCK_SIZE || !reportSubjectsOf(group.paths).every(isInBlock))
    return createProber(group, observe);
  const only = (ids: readonly ElementId[]): GroupAnalysis =>
    group.without(new Set([...blockOf.keys()].filter((id) => !ids.includes(id))));
  const bare = only([]);
  const blocks = [...groupBy(blockOf.keys(), (id) => String(blockOf.get(id))).values()].map((ids) => {
    const part = only(ids);
    // A probe cache would cost more than it saves, because each reaction reads all servers.
    const stateAfter = createSequencer(part);
    const probe: Prober<T> = (sequence) => observe(part, stateAfter(sequence));
    // The failure of nothing, because time passes with every event.
    const untouched = once(() => memoize(probe([''])));
    return { part, probe, untouched, usedIds: withReferenced(ids, group) };
  });
  if (![bare, ...blocks.map(({ part }) => part)].every(agreesWith)) return createProber(group, observe);
  const subjectIn = new Map(
    blocks.flatMap(({ part }) => reportSubjectsOf(part.paths).map((one) => [one.element.id, one])),
  );
  const bareAfter = createSequencer(bare);
  return (sequence) => {
    const ownIds = sequence.filter((id) => blockOf.has(id));
    const touched = ownIds.length === sequence.length ? [] : serversTouched(bare, bareAfter(sequence));
    const results = blocks.map(({ probe, untouched, usedIds }) =>
      !touched || [...ownIds, ...touched].some((id) => usedIds.has(id)) ? probe(sequence) : untouched(),
    );
    return ({ element: { id } }) => results[blockOf.get(id) ?? 0]?.(subjectIn.get(id) as ReportSubject) as T;
  };
}

/** The elements, and all that they refer to, directly or indirectly. */
function withReferenced(ids: readonly ElementId[], { index }: GroupAnalysis): ReadonlySet<ElementId> {
  const reached = new Set(ids);
  // The loop also visits the ids that it adds.
  for (const id of reached) {
    const element = index.get(id);
    for (const { targetId } of element ? referencesOf(element, index.catalog) : []) reached.add(targetId);
  }
  return reached;
}

/** The servers on which something has failed or changed. Undefined if a failure is not confined to servers. */
function serversTouched(before: GroupAnalysis, after: GroupAnalysis): readonly ElementId[] | undefined {
  const { failed, isolations } = after.simulation;
  const serverIds = [
    ...[...failed].filter((id) => after.index.get(id)),
    ...isolations.map(({ elementId }) => elementId),
    ...resilienceOfKinds.flatMap((kind) => kind.serversAffected?.(before, after) ?? []),
  ].map((id) => serverOf(id, after));
  return serverIds.every((id) => id !== undefined) ? serverIds : undefined;
}

/** The element if it is a server, or the one server that it is on. */
function serverOf(id: ElementId, { index }: GroupAnalysis): ElementId | undefined {
  const element = index.get(id);
  return index.find(Server, element && 'serverId' in element ? String(element.serverId) : id)?.id;
}
