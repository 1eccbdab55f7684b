import { distance } from '../geometry.ts';
import type { Point, Range, Route } from '../layout.ts';
import {
  across,
  axisOf,
  boundsAround,
  clamp,
  grow,
  intersect,
  lengthOf,
  middleOf,
  rangeOf,
  segmentHits,
  type Segment,
} from '../rects.ts';
import { borderPoint, portRange, type Connection, type End } from './connections.ts';
import { crossingsTo, type Obstacle, type Obstacles } from './obstacles.ts';

/** The least distance of a line from a box or text, and from a parallel line. */
const CLEARANCE = { solid: 5, line: 9 };

/** A horizontal or vertical line between the facing sides of two ends. Undefined if something is in the way of each. */
export function straightRoute(connection: Connection, obstacles: Obstacles, mayCross: boolean): Route | undefined {
  const {
    edge,
    axis,
    ends: [from, to],
  } = connection;
  if (from.id === to.id) return undefined;
  const lineAt = (port: number): Segment => [
    borderPoint(from, axis, from.side, port),
    borderPoint(to, axis, to.side, port),
  ];
  const freePort = (range: Range, wanted: number): number | undefined => {
    if (lengthOf(range) < 0) return undefined;
    const area = boundsAround([...lineAt(range[0]), ...lineAt(range[1])]);
    const near = obstacles.near(axis === 0 ? grow(area, -1, CLEARANCE.line) : grow(area, CLEARANCE.line, -1));
    const taken = near.flatMap((one): Range[] => {
      const isParallel = one.segment !== undefined && axisOf(one.segment) === axis;
      const [[start, end], margin] = [rangeOf(one.rect, across(axis)), one.segment ? CLEARANCE.line : CLEARANCE.solid];
      return isParallel || (one.kind === 'line' && !mayCross) || isBarrier(one, connection)
        ? [[start - margin, end + margin]]
        : [];
    });
    return [clamp(wanted, range), ...taken.flatMap(([start, end]) => [clamp(start - 4, range), clamp(end + 4, range)])]
      .sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))
      .find(
        (port) =>
          taken.every(([start, end]) => port <= start || port >= end) &&
          (mayCross || crossingsTo(obstacles, to.id, port) === 0),
      );
  };
  if (edge.rows && axis === 0) {
    const rowOf = ({ rect }: End, [top, bottom]: Range): Range => [rect.y + top + 4, rect.y + bottom - 4];
    const shared = intersect(rowOf(from, edge.rows[0]), rowOf(to, edge.rows[1]));
    const port = freePort(shared, middleOf(shared));
    if (port !== undefined) return { points: lineAt(port), joinsRows: true };
  }
  const ranges = [portRange(from, axis), portRange(to, axis)] as const;
  const narrower = obstacles.rails.has(to.id) || lengthOf(ranges[0]) <= lengthOf(ranges[1]) ? from : to;
  // The line from a frame keeps a network short.
  const port = freePort(
    intersect(...ranges),
    obstacles.rails.has(to.id) && from.isFrame ? to.rect.x + 22 : narrower.port,
  );
  return port === undefined ? undefined : { points: lineAt(port), joinsRows: false };
}

/** True for what a line must not cross: text, other boxes, and the frames that hold neither of its ends. */
function isBarrier({ kind, id }: Obstacle, { edge, zones }: Connection): boolean {
  if (kind === 'box' || kind === 'border') return !edge.ends.includes(id) && !zones.has(id);
  return kind === 'title' || kind === 'label';
}

/** A diagonal may run this far sideways for each point that it advances. */
const FLATTEST = 3;

/** A line at any angle. Undefined if something is in its way. */
export function diagonalRoute(connection: Connection, obstacles: Obstacles): Route | undefined {
  const {
    axis,
    ends: [from, to],
  } = connection;
  if (from.id === to.id || from.isAround || to.isAround) return undefined;
  const aimsOf = (end: End, other: End): Point[] => {
    const nearest = clamp(other.port, portRange(end, axis));
    return [(end.port + nearest) / 2, nearest, end.port].map((port) => borderPoint(end, axis, end.side, port));
  };
  const isFree = (line: Segment): boolean => {
    const bounds = boundsAround(line);
    if (lengthOf(rangeOf(bounds, across(axis))) > FLATTEST * lengthOf(rangeOf(bounds, axis))) return false;
    return obstacles.near(grow(bounds, CLEARANCE.line)).every((one) => {
      if (one.kind === 'line') return one.segment?.every((point) => distance(point, line[1]) > 3);
      return !isBarrier(one, connection) || !segmentHits(line, grow(one.rect, CLEARANCE.solid - 1));
    });
  };
  const points = aimsOf(from, to)
    .flatMap((start) => aimsOf(to, from).map((end): Segment => [start, end]))
    .find(isFree);
  return points && { points, joinsRows: false };
}
