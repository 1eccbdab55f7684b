import type { Point } from '../layout.ts';
import type { Rect } from '../scene.ts';
import { boundsAround, grow } from '../untangle/obstacles.ts';

/** What is in the way of a new line. */
export interface Surroundings {
  /** Cards and titles, which a line never crosses. */
  readonly solids: readonly Rect[];
  /** Labels, which a line crosses only to avoid a long detour. */
  readonly labels: readonly Rect[];
  /** Other lines and the borders of frames. A line can cross them, but should not run along them. */
  readonly paths: readonly (readonly Point[])[];
}

const PITCH = 6;
/** A line runs straight for this long at each end, which leaves room for an arrowhead. */
const STUB = 11;
/** How far a route can leave the rectangle around its ends. */
const MARGIN = 90;
/** A larger area gets a coarser grid. */
const MAX_CELLS = 60_000;
/** Costs in steps of the grid. */
const COST = { bend: 6, along: 12, near: 1, label: 12 };
const DIRECTIONS: readonly Point[] = [
  [1, 0],
  [0, 1],
  [-1, 0],
  [0, -1],
];

interface Grid {
  readonly columns: number;
  readonly pitch: number;
  pointOf(cell: number): Point;
  cellsIn(area: Rect): number[];
}

/** A cell from which a straight stub leads to the border of an end. */
interface Port {
  readonly cell: number;
  /** An index into `DIRECTIONS`, which points away from the end. */
  readonly outward: number;
  readonly at: Point;
}

/** The corners of the cheapest right-angled line between the borders of two rectangles. Undefined if there is none. */
export function findGridRoute(
  ends: readonly [Rect, Rect],
  { solids, labels, paths }: Surroundings,
): Point[] | undefined {
  const corners = ends.flatMap(({ x, y, width, height }): Point[] => [
    [x, y],
    [x + width, y + height],
  ]);
  const area = grow(boundsAround(corners), MARGIN);
  const grid = createGrid(area);
  // The cost of entering each cell horizontally and vertically. The outermost cells stay blocked.
  const costs = [0, 1].map(() => grid.cellsIn(area).map(() => Infinity));
  for (const own of costs) for (const cell of grid.cellsIn(grow(area, -2 * grid.pitch))) own[cell] = 1;
  const add = (areas: readonly Rect[], cost: number, axes = [0, 1]): void => {
    for (const own of axes.map((axis) => costs[axis] ?? [])) {
      for (const cell of areas.flatMap((one) => grid.cellsIn(one))) own[cell] = (own[cell] ?? 0) + cost;
    }
  };
  add([...solids.map((solid) => grow(solid, 3)), ...ends.map((end) => grow(end, STUB - 0.01))], Infinity);
  add(labels, COST.label);
  for (const segment of paths.flatMap((path) => path.slice(1).map((to, at) => boundsAround([path[at] ?? to, to])))) {
    const axis = segment.width > segment.height ? 0 : 1;
    add([grow(segment, PITCH - 1)], COST.along, [axis]);
    add([grow(segment, 2 * PITCH + 1)], COST.near, [axis]);
  }
  const [starts = [], goals = []] = ends.map((end) => portsOf(end, grid));
  return search(grid, costs, starts, goals);
}

function createGrid({ x, y, width, height }: Rect): Grid {
  const pitch = Math.max(PITCH, Math.sqrt((width * height) / MAX_CELLS));
  const [columns, rows] = [Math.floor(width / pitch) + 1, Math.floor(height / pitch) + 1];
  const within = (start: number, length: number, count: number): number[] => {
    const [first, last] = [
      Math.max(0, Math.ceil(start / pitch)),
      Math.min(count - 1, Math.floor((start + length) / pitch)),
    ];
    return Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => first + at);
  };
  return {
    columns,
    pitch,
    pointOf: (cell) => [x + (cell % columns) * pitch, y + Math.floor(cell / columns) * pitch],
    cellsIn: (area) => {
      const own = within(area.x - x, area.width, columns);
      return within(area.y - y, area.height, rows).flatMap((row) => own.map((column) => row * columns + column));
    },
  };
}

/** The ports on all four sides, away from the corners. */
function portsOf({ x, y, width, height }: Rect, grid: Grid): Port[] {
  const [dx, dy, depth] = [Math.min(16, width / 3), Math.min(12, height / 3), grid.pitch];
  const [across, down] = [
    { x: x + dx, width: width - 2 * dx, height: depth },
    { y: y + dy, height: height - 2 * dy, width: depth },
  ] as const;
  const sides: readonly (readonly [Rect, (point: Point) => Point])[] = [
    [{ ...down, x: x + width + STUB }, (point) => [x + width, point[1]]],
    [{ ...across, y: y + height + STUB }, (point) => [point[0], y + height]],
    [{ ...down, x: x - STUB - depth }, (point) => [x, point[1]]],
    [{ ...across, y: y - STUB - depth }, (point) => [point[0], y]],
  ];
  return sides.flatMap(([strip, onBorder], outward) =>
    grid.cellsIn(strip).map((cell) => ({ cell, outward, at: onBorder(grid.pointOf(cell)) })),
  );
}

interface Step {
  readonly cell: number;
  readonly direction: number;
  /** The start on the border, and the corners so far. */
  readonly route: readonly Point[];
}

/** Dijkstra's algorithm over cells and directions. The costs are small integers, so the queue is a list of buckets. */
function search(
  grid: Grid,
  costs: readonly (readonly number[])[],
  starts: readonly Port[],
  goals: readonly Port[],
): Point[] | undefined {
  const arrivals = new Map(goals.map(({ cell, outward, at }) => [4 * cell + ((outward + 2) % 4), at]));
  const buckets: Step[][] = [];
  const seen = new Set<number>();
  const queue = (total: number, step: Step): void => {
    if (total < Infinity && !seen.has(4 * step.cell + step.direction)) (buckets[total] ??= []).push(step);
  };
  const costOf = (cell: number, direction: number): number => costs[direction % 2]?.[cell] ?? Infinity;
  for (const { cell, outward, at } of starts) queue(costOf(cell, outward), { cell, direction: outward, route: [at] });
  for (let total = 0; total < buckets.length; total += 1) {
    for (const { cell, direction, route } of buckets[total] ?? []) {
      if (seen.has(4 * cell + direction)) continue;
      seen.add(4 * cell + direction);
      const end = arrivals.get(4 * cell + direction);
      if (end) return [...route, end];
      const [dx, dy] = DIRECTIONS[direction] ?? [0, 0];
      const next = cell + dx + dy * grid.columns;
      queue(total + costOf(next, direction), { cell: next, direction, route });
      const turned = [...route, grid.pointOf(cell)];
      for (const turn of [(direction + 1) % 4, (direction + 3) % 4]) {
        queue(total + COST.bend + costOf(cell, turn), { cell, direction: turn, route: turned });
      }
    }
  }
  return undefined;
}
