import { interpolatePoint } from '../geometry.ts';
import { PAGE, type Axis, type LayoutGraph, type Point, type Range, type Rect } from '../layout.ts';
import { across, AXES, axisOf, boundsAround, cornersOf, grow, middleOf, rangeOf } from '../rects.ts';
import type { Connection } from './connections.ts';
import type { Obstacle, Obstacles } from './obstacles.ts';

/** The tracks on which bent lines run. A state is a crossing of two tracks with an axis of travel: `2 * (row * columns + column) + axis`. */
export interface TrackGrid {
  /** The x of each vertical track, and the y of each horizontal one. */
  readonly tracks: readonly [Float64Array, Float64Array];
  /** The cost of entering each state, in points of length. */
  readonly tolls: Uint8Array;
  /** The number of the innermost container at each crossing. */
  readonly zones: Uint16Array;
  readonly zoneNumbers: ReadonlyMap<string, number>;
  /** The first track in a range, and the first one after it. */
  within(axis: Axis, range: Range): Range;
  pointOf(state: number): Point;
  /** Takes in the obstacles that were added since the last call. */
  update(): void;
}

export const TOLL = { near: 1, rail: 10, close: 12, crossing: 110, crowded: 120, label: 254, blocked: 255 } as const;

/** The greatest distance between tracks. No text fits between two. */
const PITCH = 11;
/** A larger drawing gets fewer tracks. */
const MAX_CROSSINGS = 1_000_000;

export function createTrackGrid(
  graph: LayoutGraph,
  rects: ReadonlyMap<string, Rect>,
  obstacles: Obstacles,
  open: readonly Connection[],
): TrackGrid {
  const area = grow(
    boundsAround(obstacles.all.flatMap(({ rect }) => cornersOf(rect))),
    50 + 16 * Math.min(12, open.length),
  );
  const pitch = Math.max(PITCH, Math.sqrt((area.width * area.height) / MAX_CROSSINGS));
  const tracksOn = (axis: Axis): Float64Array => {
    const ports = open.flatMap((one) =>
      one.ends.map((end) => (one.axis === axis ? middleOf(rangeOf(end.rect, axis)) : end.port)),
    );
    return spaceTracks(ports, rangeOf(area, axis), pitch);
  };
  const tracks = [tracksOn(0), tracksOn(1)] as const;
  const columns = tracks[0].length;
  const zones = new Uint16Array(columns * tracks[1].length);
  const tolls = new Uint8Array(2 * zones.length);
  const within = (axis: Axis, range: Range): Range => [
    countBelow(tracks[axis], range[0]),
    countBelow(tracks[axis], range[1] + 0.001),
  ];

  const charge = (inColumns: Range, inRows: Range, axis: Axis, toll: number): void => {
    for (let row = inRows[0]; row < inRows[1]; row += 1) {
      const end = 2 * (row * columns + inColumns[1]);
      for (let state = 2 * (row * columns + inColumns[0]) + axis; state < end; state += 2)
        if ((tolls[state] ?? 0) < toll) tolls[state] = toll;
    }
  };
  /** Charges for travel along an axis within a distance of a rectangle. */
  const chargeBeside = (rect: Rect, axis: Axis, distance: number, toll: number): void => {
    const near = axis === 0 ? grow(rect, 2, distance) : grow(rect, distance, 2);
    charge(within(0, rangeOf(near, 0)), within(1, rangeOf(near, 1)), axis, toll);
  };
  const mark = ({ kind, rect, segment }: Obstacle): void => {
    if (segment && axisOf(segment) === undefined) {
      for (let share = 0; share <= 1; share += pitch / (rect.width + rect.height)) {
        const spot = grow(boundsAround([interpolatePoint(...segment, share)]), pitch / 2 - 2);
        for (const axis of AXES) chargeBeside(spot, axis, 2, TOLL.crossing);
      }
    }
    for (const axis of AXES) {
      if (segment && axisOf(segment) !== axis) continue;
      const isWall = kind === 'box' || kind === 'border';
      chargeBeside(rect, axis, isWall ? 17 : 8, TOLL.near);
      if (isWall) chargeBeside(rect, axis, 10, TOLL.close);
      if (isWall || segment) chargeBeside(rect, axis, 4.5, TOLL.crowded);
      if (!segment) chargeBeside(rect, axis, 2.5, kind === 'label' ? TOLL.label : TOLL.blocked);
      else if (kind !== 'border') {
        const [next] = within(across(axis), rangeOf(rect, across(axis)));
        const [along, aside] = [within(axis, rangeOf(rect, axis)), [next, next + 1] as const];
        charge(
          axis === 0 ? along : aside,
          axis === 0 ? aside : along,
          across(axis),
          kind === 'rail' ? TOLL.rail : TOLL.crossing,
        );
      }
    }
  };

  const zoneNumbers = new Map([[PAGE, 0]]);
  for (const { id, frame } of graph.nodes) {
    const rect = frame && rects.get(id);
    if (!rect) continue;
    const [[left, right], [top, bottom]] = [within(0, rangeOf(rect, 0)), within(1, rangeOf(rect, 1))];
    for (let row = top; row < bottom; row += 1)
      zones.fill(zoneNumbers.size, row * columns + left, row * columns + right);
    zoneNumbers.set(id, zoneNumbers.size);
  }
  let marked = 0;
  return {
    tracks,
    tolls,
    zones,
    zoneNumbers,
    within,
    pointOf: (state) => [tracks[0][(state >> 1) % columns] ?? 0, tracks[1][Math.floor((state >> 1) / columns)] ?? 0],
    update: () => {
      obstacles.all.slice(marked).forEach(mark);
      marked = obstacles.all.length;
    },
  };
}

/** Tracks at the wanted places, and evenly between them. */
function spaceTracks(wanted: readonly number[], [start, end]: Range, pitch: number): Float64Array {
  const tracks = [start];
  for (const next of [...wanted.toSorted((a, b) => a - b), end]) {
    const last = tracks.at(-1) ?? start;
    const count = Math.ceil((next - last) / pitch);
    if (count === 0 || (next - last) / count < 0.6 * pitch) continue;
    for (let at = 1; at < count; at += 1) tracks.push(Math.round(last + ((next - last) * at) / count));
    tracks.push(next);
  }
  return Float64Array.from(tracks);
}

function countBelow(sorted: Float64Array, value: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? 0) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
