import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { diagramTree } from '../model/diagramTree.ts';
import type { Picture, PictureBox } from './picture.ts';

/** The most LUNs, exports or controllers in a row. */
const MOST_IN_ROW = 4;

/**
 * Gives each box of a machine its row. A server is a column of **stacks**: a disk or a mount, with what uses it above. The stacks that belong together
 * have the same rows on all peers. `setLines` are the lines between the copies of the same data, whether or not they are drawn.
 */
export function assignRows(draft: Picture, setLines: Picture['lines']): Picture {
  const { boxOf, groupOf, pathOf } = diagramTree(draft);
  const isInServer = ({ parentId }: PictureBox): boolean => groupOf(parentId)?.shape === 'server';
  const [below, places] = [new Map<string, string>(), new Map<string, number>()];
  for (const { meaning, from, to } of draft.lines) {
    const [user, target] = [boxOf(from), boxOf(to)];
    // Lines leave a server at its bottom, except for those to a volume of its own pool.
    if (target?.shape === 'resource' || user?.shape === 'resource')
      places.set(target?.shape === 'resource' ? from : to, 2);
    else if (meaning !== 'use' || !user) continue;
    else if (user.parentId !== target?.parentId)
      places.set(from, pathOf(from).includes(target?.parentId ?? to) ? -1 : 3);
    else if (!below.has(from) && !stackOf(to, below).includes(from)) below.set(from, to);
  }

  const boxes = draft.boxes.filter(isInServer);
  const stacks = groupBy(boxes, ({ elementId }) => stackOf(elementId, below).at(-1) ?? elementId);
  const { join, find } = createDisjointSets();
  for (const { from, to } of setLines) join(from, to);
  for (const { elementId, of = elementId, parentId } of boxes) {
    const isPeer = draft.peers.get(parentId) === draft.peers.get(boxOf(of)?.parentId);
    if (isPeer && stacks.has(elementId) && stacks.has(of)) join(of, elementId);
  }
  const mounts = draft.lines.filter(
    ({ from, meaning }) => meaning === 'use' && stacks.has(from) && boxOf(from)?.shape === 'mount',
  );
  for (const own of groupBy(
    mounts,
    ({ from, to }) => `${draft.peers.get(boxOf(from)?.parentId)?.[0]} ${to} ${boxOf(from)?.label}`,
  ).values()) {
    for (const { from } of own) join(own[0].from, from);
  }
  const roots = boxes.filter(({ elementId }) => stacks.has(elementId));
  const placeOf = ({ elementId, shape, isOnTop }: PictureBox): number =>
    isOnTop ? -3 : (places.get(elementId) ?? (shape === 'disk' ? 1 : shape === 'mount' ? 3 : -2));
  const levels = [...groupBy(roots, ({ elementId }) => find(elementId)).values()]
    .map((own) => ({ own, place: Math.max(...own.map(placeOf)) }))
    .sort((a, b) => a.place - b.place);

  // Peers begin each sort of stack in the same row, so that one's disks are not beside the mounts of another.
  const [rows, free, floors] = [new Map<string, number>(), new Map<unknown, number>(), new Map<unknown, number>()];
  for (const { own, place } of levels) {
    const peers = draft.peers.get(own[0].parentId);
    const key = `${peers?.[0]} ${place}`;
    if (!floors.has(key)) floors.set(key, free.get(peers) ?? 0);
    const members = own.flatMap(({ elementId }) => stacks.get(elementId) ?? []);
    const depthOf = ({ elementId }: PictureBox): number => stackOf(elementId, below).length - 1;
    const top = Math.max(floors.get(key) ?? 0, ...own.map(({ parentId }) => free.get(parentId) ?? 0));
    const base = top + Math.max(...members.map(depthOf));
    for (const box of members) rows.set(box.elementId, base - depthOf(box));
    for (const { parentId } of own) free.set(parentId, base + 1);
    free.set(peers, Math.max(free.get(peers) ?? 0, base + 1));
  }

  const others = draft.boxes.filter((box) => !isInServer(box) && draft.peers.has(box.parentId));
  for (const own of groupBy(others, ({ parentId }) => parentId).values()) {
    let row = 0;
    for (const sort of [true, false].map((is) => own.filter(({ shape }) => (shape === 'controller') === is))) {
      const count = Math.ceil(sort.length / MOST_IN_ROW);
      for (const [at, { elementId }] of sort.entries())
        rows.set(elementId, row + Math.floor(at / Math.ceil(sort.length / count)));
      row += count;
    }
  }
  return { ...draft, boxes: draft.boxes.map((box) => ({ ...box, row: rows.get(box.elementId) ?? 0 })) };
}

/** A box and those below it in its stack. */
function stackOf(id: string, below: ReadonlyMap<string, string>): string[] {
  const next = below.get(id);
  return next === undefined ? [id] : [id, ...stackOf(next, below)];
}
