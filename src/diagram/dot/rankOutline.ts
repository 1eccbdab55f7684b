import { groupBy } from '#core/model/groupBy.ts';
import { diagramTree } from '../model/diagramTree.ts';
import type { Picture, PictureLine } from '../picture/picture.ts';
import { createRankSolver } from './rankSolver.ts';

/** The first and the last rank of a box or frame. */
export type Span = readonly [top: number, bottom: number];

const LONGEST_GAP = 7;

/**
 * Ranks all boxes and frames. Graphviz ranks nodes, not frames, so it would put a server beside the one that depends on it, and a DRBD secondary
 * below its primary. Here, peers are one **unit** with the same rows, and a line leads from one whole frame to the next where that is possible.
 */
export function rankOutline(picture: Picture): (id: string) => Span {
  const { groups, boxes, lines, peers } = picture;
  const { boxOf, boxesIn, groupOf, groupsIn, machineOf, pathOf } = diagramTree(picture);
  const { separate, fix, tighten, rankOf } = createRankSolver();
  const homeOf = (id: string): string | undefined => boxOf(id)?.beside?.serverId ?? machineOf(id);
  const unitOf = (id: string): string => peers.get(homeOf(id))?.[0] ?? id;
  const top = (id: string): string => (groupOf(unitOf(id)) ? `${unitOf(id)}~top` : id);
  const bottom = (id: string): string => (groupOf(unitOf(id)) ? `${unitOf(id)}~bottom` : id);
  for (const own of new Set(peers.values())) {
    const height = own.flatMap(boxesIn).reduce((most, { row }) => Math.max(most, row), 0);
    fix(top(own[0]), bottom(own[0]), height);
  }
  for (const { elementId, parentId } of [...groups, ...boxes]) {
    if (parentId === undefined || peers.has(parentId)) continue;
    // A frame that holds several frames keeps a rank above them for the hub that orders them.
    separate(top(parentId), top(elementId), groupOf(elementId) && groupsIn(parentId).length > 1 ? 1 : 0);
    separate(bottom(elementId), bottom(parentId), 0);
  }

  const fan = lines.filter(({ meaning, label }) => meaning === 'path' && label !== undefined).length;
  const stack = ({ label, meaning, from, to }: PictureLine, upper = '', lower = ''): boolean => {
    // The lines from networks to their addresses fan out, which takes more room the more there are.
    const fanned = meaning === 'path' && label !== undefined && Math.min(LONGEST_GAP, 2 + Math.floor(fan / 4));
    // Graphviz leaves hardly any room for a line at a frame.
    return separate(
      bottom(upper),
      top(lower),
      fanned || 1 + Number(!!(groupOf(upper) ?? groupOf(lower))) + Number(!!groupOf(from) && !!groupOf(to)),
    );
  };
  const priorityOf = ({ meaning, set, isSplitMember }: PictureLine): number =>
    meaning === 'use' || set ? 0 : isSplitMember ? 2 : 1;
  const distinct = groupBy(
    lines.filter(({ from, to }) => unitOf(from) !== unitOf(to)),
    ({ from, to }) => `${homeOf(from) ?? from} ${homeOf(to) ?? to}`,
  );
  const ordered = [...distinct.values()]
    .map(([line]) => line)
    .sort((a, b) => priorityOf(a) - priorityOf(b))
    .flatMap((line) => {
      const [start, end] = [line.from, line.to].map((id) => pathOf(homeOf(id) ?? id));
      const [from = [], to = []] = [
        start?.filter((id) => !end?.includes(id)),
        end?.filter((id) => !start?.includes(id)),
      ];
      if (from.length === 0 || to.length === 0) return [];
      // A resource and the frame of a split cluster go below their servers, and a volume above those of its pool.
      const isTurned =
        line.isSplitMember ??
        (boxOf(line.from)?.shape === 'resource' ||
          (boxOf(line.to)?.shape === 'volume' && to.length === 1 && end?.length !== 1));
      const [first, second] = isTurned ? [to, from] : [from, to];
      // A line that closes a cycle runs backward.
      const isKept = stack(line, first[0], second[0]) || !stack(line, second[0], first[0]);
      return isKept ? { line, uppers: first, lowers: second } : { line, uppers: second, lowers: first };
    });
  for (const { elementId, parentId, shape } of boxes) {
    if (shape !== 'volume' || parentId === undefined) continue;
    for (const inner of groupsIn(parentId)) separate(elementId, top(inner.elementId), 2);
  }
  for (const { line, uppers, lowers } of ordered) {
    for (let depth = 1; depth < Math.max(uppers.length, lowers.length); depth += 1) {
      if (stack(line, uppers.at(-depth) ?? uppers[0], lowers.at(-depth) ?? lowers[0])) break;
    }
  }
  for (const { uppers, lowers } of ordered) tighten(bottom(uppers[0] ?? ''), top(lowers[0] ?? ''));

  const spans = new Map<string, Span>();
  const cover = (id: string, [first, last]: Span): void => {
    for (const one of pathOf(id)) {
      const [before, after] = spans.get(one) ?? [first, last];
      spans.set(one, [Math.min(before, first), Math.max(after, last)]);
    }
  };
  for (const { elementId: id, row } of boxes) cover(id, [rankOf(top(id)) + row, rankOf(top(id)) + row]);
  for (const { elementId: id } of groups.toReversed()) {
    if (peers.has(id)) cover(id, [rankOf(top(id)), rankOf(bottom(id))]);
    else if (!spans.has(id)) cover(id, [rankOf(top(id)), rankOf(top(id))]);
  }
  return (id) => spans.get(id) ?? [0, 0];
}
