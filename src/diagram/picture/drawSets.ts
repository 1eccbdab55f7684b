import { groupBy } from '#core/model/groupBy.ts';
import { diagramTree } from '../model/diagramTree.ts';
import type { Picture, PictureBox, PictureLine } from './picture.ts';

/**
 * Decides how the copies of the same data are joined. Neighbors get level lines. A DRBD resource with more than two replicas, and any set whose line would
 * jump over a server, gets a box below its servers, which it shares with the other such sets on them.
 */
export function drawSets(draft: Picture, isBrief: boolean): Picture {
  const { machineOf, pathOf } = diagramTree(draft);
  const places = new Map([...new Set(draft.peers.values())].flatMap((own) => own.map((id, at) => [id, at] as const)));
  const placeOf = (id: string): number => places.get(machineOf(id) ?? '') ?? Number.NaN;
  const joinsNeighbors = ({ from, to }: PictureLine): boolean => Math.abs(placeOf(from) - placeOf(to)) === 1;
  const sets = groupBy(draft.lines, ({ set }) => set?.id);
  const isBetweenPeers = (line: PictureLine): boolean =>
    draft.peers.has(line.from) && draft.peers.get(line.from) === draft.peers.get(line.to) && joinsNeighbors(line);
  const plain = (sets.get(undefined) ?? []).map((line) => (isBetweenPeers(line) ? { ...line, isLevel: true } : line));
  const [level, boxed] = [[] as PictureLine[], [] as (readonly [PictureLine, ...PictureLine[]])[]];
  for (const [id, own] of sets) {
    if (id === undefined) continue;
    const isStar = own[0].set?.isMesh && own.filter(({ meaning }) => meaning === 'replication').length > 1;
    if (own.every(joinsNeighbors) && !isStar) level.push(...own.map((line) => ({ ...line, isLevel: true })));
    else if (!own.every(({ from, to }) => machineOf(from) === machineOf(to))) boxed.push(own);
  }

  const endsOf = (own: readonly PictureLine[]): string[] => [...new Set(own.flatMap(({ from, to }) => [from, to]))];
  const shared = groupBy(boxed, (own) =>
    [String(own[0].set?.isMesh), ...endsOf(own)]
      .map((id) => machineOf(id) ?? id)
      .sort()
      .join(),
  );
  const [boxes, spokes] = [[] as PictureBox[], [] as PictureLine[]];
  for (const all of shared.values()) {
    const [first, ...members] = all.map((own): PictureBox => {
      const {
        elementId,
        set,
        subject = '',
        label,
        tint,
      } = own.find(({ meaning }) => meaning === 'replication') ?? own[0];
      const [one = [], ...others] = endsOf(own).map((id) => pathOf(machineOf(id) ?? id).slice(1));
      const parentId = one.find((id) => others.every((path) => path.includes(id)));
      return {
        part: 'box',
        elementId: `${elementId}~${set?.id}`,
        of: elementId,
        label: [subject, ...(label === undefined ? [] : [label])].join(' · '),
        shape: 'resource',
        ...(!set?.isMesh && { isBrickSet: true }),
        inside: [],
        order: 0,
        role: isBrief ? 'plain' : 'shared',
        word: '',
        members: [],
        targets: [],
        row: 0,
        ...(parentId !== undefined && { parentId }),
        ...(tint !== undefined && { tint }),
      };
    });
    if (!first) continue;
    boxes.push({ ...first, members });
    for (const own of all) {
      const lines = own.map(({ label: _label, originalLabel: _original, ...line }) => line);
      const copies = lines.filter(({ meaning }) => meaning === 'replication');
      const source = copies.find(({ role }) => role !== 'interrupted') ?? copies[0] ?? lines[0];
      const heads = copies.some((line) => line.heads === 'both') ? 'both' : (source?.heads ?? 'none');
      // The chain of a brick set starts at its first line.
      const start = source?.set?.isMesh ? source : lines[0];
      if (start) spokes.push({ ...start, id: `${start.id}~source`, to: first.elementId, heads });
      spokes.push(...lines.map((line) => ({ ...line, from: first.elementId })));
    }
  }
  return { ...draft, boxes: [...draft.boxes, ...boxes], lines: [...level, ...spokes, ...plain] };
}
