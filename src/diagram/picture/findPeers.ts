import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { diagramTree } from '../model/diagramTree.ts';
import type { Picture } from './picture.ts';

const PEER_FRAMES: ReadonlySet<string | undefined> = new Set(['cluster', 'pool', 'tier']);

/** Peers are drawn side by side: the members of a cluster, pool or tier, replication partners, and servers in one frame that stand by for each other. */
export function findPeers(draft: Omit<Picture, 'peers'>): Picture['peers'] {
  const { groupOf, machineOf, pathOf } = diagramTree(draft);
  const { join, find } = createDisjointSets();
  const joinMachines = (one: string, other: string): void => {
    const [a, b] = [machineOf(one), machineOf(other)];
    if (a !== undefined && b !== undefined) join(a, b);
  };
  const machines = draft.groups.map(({ elementId }) => elementId).filter((id) => machineOf(id) === id);
  for (const id of machines) {
    for (const outer of pathOf(id)) if (PEER_FRAMES.has(groupOf(outer)?.shape)) join(outer, id);
  }
  for (const { set, from, to } of draft.lines) if (set) joinMachines(from, to);
  for (const { elementId, of = elementId } of draft.boxes) {
    if (pathOf(of)[2] === pathOf(elementId)[2]) joinMachines(of, elementId);
  }
  return new Map([...groupBy(machines, find).values()].flatMap((own) => own.map((id) => [id, own] as const)));
}
