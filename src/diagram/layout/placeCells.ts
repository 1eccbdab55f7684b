import { PAGE, type Axis, type LayoutGraph, type Range, type Rect } from './layout.ts';
import { gapKey, type Cell } from './measureCells.ts';
import { across, AXES, boundsAround, clamp, pointOn } from './rects.ts';

/** A gap between two items, or one side of a frame's padding. It can be widened along its axis. */
export interface Gap {
  readonly key: string;
  readonly axis: Axis;
  readonly rect: Rect;
}

export interface PlacedCells {
  readonly rects: ReadonlyMap<string, Rect>;
  readonly gaps: readonly Gap[];
}

/** An edge as seen from one end. It gets straighter if that end moves along the axis. */
interface Pull {
  readonly axis: Axis;
  readonly own: Cell;
  readonly other: Cell;
}

/** A cell does not move toward one that is this many times smaller. */
const MUCH_LARGER = 1.8;
const SWEEPS = 4;

/** Gives each cell its position. Rows are centered, and then small things slide toward what they are linked to, within the room that they have. */
export function placeCells(root: Cell, { direction }: LayoutGraph): PlacedCells {
  const parents = new Map<Cell, Cell>();
  const cells = [root];
  // The loop also visits the cells that it adds.
  for (const cell of cells) {
    placeItems(cell, direction === 'LR');
    for (const item of cell.items) {
      parents.set(item, cell);
      cells.push(item);
    }
  }
  const pulls = findPulls(cells, parents);
  for (let sweep = 0; sweep < SWEEPS && pulls.size > 0; sweep += 1) {
    for (const axis of AXES) {
      const wantedAt = (cell: Cell): number | undefined =>
        wantedStart(
          cell,
          (pulls.get(cell) ?? []).filter((pull) => pull.axis === axis),
          axis === 1 && direction === 'TB',
        );
      slide(root, spanOf(root, axis), { axis, wantedAt, isBackward: sweep % 2 === 0 });
    }
  }
  return {
    rects: new Map(
      cells.flatMap(({ node, at: [x, y], size: [width, height] }) =>
        node ? [[node.id, { x, y, width, height }]] : [],
      ),
    ),
    gaps: cells.flatMap(gapsIn),
  };
}

function spanOf({ at, size }: Cell, axis: Axis): Range {
  return [at[axis], at[axis] + size[axis]];
}

function centerOf({ at, size }: Cell, axis: Axis): number {
  return at[axis] + size[axis] / 2;
}

function placeItems(
  { at, size, items, axis, gaps, isRigid, baseline, insets: [before, after] }: Cell,
  isCentered: boolean,
): void {
  const side = across(axis);
  let next = at[axis] + before[axis];
  items.forEach((item, place) => {
    item.at[axis] = next + (gaps[place] ?? 0);
    next = item.at[axis] + item.size[axis];
    const spare = size[side] - before[side] - after[side] - item.size[side];
    const offset = axis === 0 && isRigid ? baseline - item.baseline : axis === 1 || isCentered ? spare / 2 : 0;
    item.at[side] = at[side] + before[side] + offset;
  });
}

function findPulls(cells: readonly Cell[], parents: ReadonlyMap<Cell, Cell>): ReadonlyMap<Cell, readonly Pull[]> {
  const byId = new Map(cells.map((cell) => [cell.key, cell]));
  const pulls = new Map<Cell, Pull[]>();
  for (const split of cells.filter(({ isRigid }) => !isRigid)) {
    for (const { edge, children } of split.edges) {
      for (const end of AXES) {
        const own = byId.get(children[end]);
        // A frame lines up with the whole of another, and a box with the very end of its line.
        const other = byId.get((own?.node?.frame ? children : edge.ends)[across(end)]);
        if (!own || !other || other.node?.bus || edge.ends.every((id) => byId.get(id)?.node?.isStacked)) continue;
        for (let cell: Cell | undefined = own; cell && cell !== split; cell = parents.get(cell)) {
          if (!pulls.has(cell)) pulls.set(cell, []);
          pulls.get(cell)?.push({ axis: across(split.axis), own, other });
        }
      }
    }
  }
  return pulls;
}

/** Where a cell would make its lines straightest. With `isLazy`, it stays if they can be straight as it is. */
function wantedStart(cell: Cell, pulls: readonly Pull[], isLazy: boolean): number | undefined {
  const [axis, bus] = [pulls[0]?.axis, cell.node?.bus];
  if (axis === undefined) return undefined;
  if (bus && axis === 0) {
    const [first = 0, second = first] = [...new Set(pulls.map(({ other }) => centerOf(other, 0)))].sort(
      (a, b) => a - b,
    );
    if (bus.isLocal) return (first + second - cell.size[0]) / 2;
    // Other lines leave a frame or card in the middle.
    const ends = pulls.map(({ other }) => other).sort((a, b) => a.size[0] - b.size[0]);
    // The title of a frame can cover the left half of a router in it.
    const offsetAt = ({ node, size }: Cell): number =>
      node?.like === 'box' && node.parentId !== PAGE ? -22 : Math.min(110, size[0] / 2 - 50);
    const wanted = ends.map((end) => centerOf(end, 0) - offsetAt(end) - cell.size[0]);
    return Math.min(...(ends.length > 2 || ends.every((end) => end.at[1] > cell.at[1]) ? wanted : wanted.slice(0, 1)));
  }
  const strong = pulls.filter(({ other }) => other.size[axis] * MUCH_LARGER > cell.size[axis]);
  const exact = strong.filter(({ other }) => other.size[axis] < cell.size[axis] * MUCH_LARGER);
  const shifts = (exact.length > 0 ? exact : strong)
    .map(({ own, other }) => {
      const shift = centerOf(other, axis) - centerOf(own, axis);
      return isLazy && 2 * Math.abs(shift) <= Math.abs(other.size[axis] - own.size[axis]) + 1 ? 0 : shift;
    })
    .sort((a, b) => a - b);
  const [low, high] = [shifts[(shifts.length - 1) >> 1], shifts[shifts.length >> 1]];
  return low === undefined || high === undefined ? undefined : cell.at[axis] + (low + high) / 2;
}

interface Sweep {
  readonly axis: Axis;
  readonly isBackward: boolean;
  wantedAt(cell: Cell): number | undefined;
}

function slide(cell: Cell, room: Range, sweep: Sweep): void {
  const { axis, isBackward, wantedAt } = sweep;
  const { node, isRigid, items } = cell;
  if (!node && !isRigid && cell.axis !== axis) {
    for (const item of isBackward ? items.toReversed() : items) slide(item, room, sweep);
    return;
  }
  if (node || isRigid) moveTo(cell, axis, clamp(wantedAt(cell) ?? cell.at[axis], [room[0], room[1] - cell.size[axis]]));
  else spread(cell, room, sweep);
  for (const item of items) if (item.items.length > 0) slide(item, spanOf(item, axis), sweep);
}

/** Moves items as near to their wanted places as their order and gaps allow (isotonic regression). */
function spread({ items, gaps, size }: Cell, room: Range, { axis, wantedAt }: Sweep): void {
  const pools: { sum: number; weight: number; members: (readonly [Cell, number])[] }[] = [];
  let offset = 0;
  items.forEach((item, at) => {
    offset += gaps[at] ?? 0;
    const wanted = wantedAt(item);
    const weight = wanted === undefined ? 0.001 : 1;
    let pool = { sum: weight * ((wanted ?? item.at[axis]) - offset), weight, members: [[item, offset] as const] };
    for (let last = pools.at(-1); last && last.sum / last.weight > pool.sum / pool.weight; last = pools.at(-1)) {
      pools.pop();
      pool = {
        sum: last.sum + pool.sum,
        weight: last.weight + pool.weight,
        members: [...last.members, ...pool.members],
      };
    }
    pools.push(pool);
    offset += item.size[axis];
  });
  for (const { sum, weight, members } of pools) {
    const start = clamp(sum / weight, [room[0], room[1] - size[axis]]);
    for (const [item, own] of members) moveTo(item, axis, start + own);
  }
}

function moveTo(cell: Cell, axis: Axis, start: number): void {
  // Halves add up without rounding errors.
  const shift = Math.round(2 * (start - cell.at[axis])) / 2;
  const move = (one: Cell): void => {
    one.at[axis] += shift;
    one.items.forEach(move);
  };
  if (shift !== 0) move(cell);
}

function gapsIn(cell: Cell): Gap[] {
  const gap = (key: string, axis: Axis, start: number, end: number): Gap => {
    const [from, to] = spanOf(cell, across(axis));
    return { key, axis, rect: boundsAround([pointOn(axis, start, from), pointOn(axis, end, to)]) };
  };
  const { node, items, axis: along } = cell;
  return items.flatMap((item, at) => {
    if (node)
      return AXES.flatMap((axis) =>
        AXES.map((side) => gap(gapKey(cell, axis, side), axis, spanOf(cell, axis)[side], spanOf(item, axis)[side])),
      );
    const before = items[at - 1];
    return before ? [gap(gapKey(item, along, 'before'), along, spanOf(before, along)[1], item.at[along])] : [];
  });
}
