import type { Range, Axis, Route, Rect } from '../layout.ts';
import type { Obstacles } from './obstacles.ts';
import type { End, Connection } from './connections.ts';
import { overlaps, axisOf, pointOn, boundsAround, AXES, intersect, lengthOf, across, grow, rangeOf } from '../rects.ts';
import type { Segment } from '../rects.ts';
import { borderPoint } from './connections.ts';

/** In points. A shorter line is left to the search. */
const MIN_LENGTH = 500;

/** The lanes on each side. When all are taken, lines share them. */
const LANES = { count: 60, margin: 40, pitch: 5 };

/** The distances from a box at which a line can turn toward its lane. */
const TURNS = [12, 16, 20, 8, 24, 28, 32, 36, 40, 44];

/**
 * Creates a router for the long lines of a large graph. They run on lanes beside `bounds`, so their cost does not grow with their
 * length. It gives no route if a box is in the way, or if the lane is a long way round.
 */
export function createLaneRouter(bounds: Rect, obstacles: Obstacles): (connection: Connection) => Route | undefined {
  const taken = new Map<string, { readonly fromId: string; readonly span: Range }[][]>();
  return ({ ends: [from, to], axis }) => {
    const edges = rangeOf(grow(bounds, LANES.margin), across(axis));
    const detourOf = (side: Axis): number => Math.abs(2 * edges[side] - from.port - to.port);
    const length = -lengthOf(intersect(rangeOf(from.rect, axis), rangeOf(to.rect, axis)));
    if (length < MIN_LENGTH || obstacles.rails.has(to.id)) return undefined;
    for (const side of AXES.toSorted((a, b) => detourOf(a) - detourOf(b))) {
      if (detourOf(side) > 2 * length) break;
      const [start, end] = [from, to].map((one) => exitOf(one, axis, edges[side], obstacles));
      if (!start || !end) continue;
      const span = rangeOf(boundsAround([start[1], end[1]]), axis);
      const lanes = taken.get(`${axis} ${side}`) ?? Array.from({ length: LANES.count }, () => []);
      taken.set(`${axis} ${side}`, lanes);
      // Lines with the same start can share a lane without ambiguity.
      const free = lanes.findIndex((uses) =>
        uses.every((use) => use.fromId === from.id || lengthOf(intersect(use.span, span)) < -8),
      );
      lanes[free]?.push({ fromId: from.id, span });
      const lane = edges[side] + (2 * side - 1) * LANES.pitch * (free < 0 ? Math.round(length) % LANES.count : free);
      const corners = [start, end].map(([, turn]) => pointOn(axis, turn[axis], lane));
      return { points: [...start, ...corners, ...end.toReversed()], joinsRows: false };
    }
    return undefined;
  };
}

/** The stub from a box to a turn from which the way to `edge` is free. It avoids other lines if it can. */
function exitOf(end: End, axis: Axis, edge: number, obstacles: Obstacles): Segment | undefined {
  const start = borderPoint(end, axis, end.side, end.port);
  const levelOf = (turn: number): number => rangeOf(end.rect, axis)[end.side] + (2 * end.side - 1) * turn;
  const near = obstacles
    .near(grow(boundsAround([start, pointOn(axis, levelOf(Math.max(...TURNS)), edge)]), 3))
    .filter(({ id, segment }) => id !== end.id && (!segment || axisOf(segment) !== axis));
  let shared: Segment | undefined;
  for (const level of TURNS.map(levelOf)) {
    const stub: Segment = [start, pointOn(axis, level, end.port)];
    const [first, second] = [grow(boundsAround(stub), 3), grow(boundsAround([stub[1], pointOn(axis, level, edge)]), 3)];
    const hits = near.filter(({ rect, segment }) => overlaps(rect, second) || (!segment && overlaps(rect, first)));
    if (hits.length === 0) return stub;
    if (hits.every(({ kind }) => kind === 'line')) shared ??= stub;
  }
  return shared;
}
