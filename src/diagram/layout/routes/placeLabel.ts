import { distance, interpolatePoint } from '../geometry.ts';
import type { Point, Rect, Size } from '../layout.ts';
import { axisOf, boundsAround, grow, middleOf, rangeOf, segmentHits, segmentsOf, type Segment } from '../rects.ts';
import type { Obstacles } from './obstacles.ts';

export interface LabelTask {
  readonly id: string;
  readonly points: readonly Point[];
  readonly size: Size;
  /** A horizontal line can run through the middle of the label. */
  readonly isSplit: boolean;
  /** The share of the line's length at which the label should be. */
  readonly at?: number | undefined;
}

/** The distance of a label from its line, and the further height of a label that its line runs through. */
const [SIDE_GAP, TOP_GAP, SPLIT_GAP] = [7, 3, 6];

/** The place beside a line where its label touches the least. The author's place is preferred, or else long segments and their middles. */
export function placeLabel(task: LabelTask, obstacles: Obstacles): { readonly rect: Rect; readonly isClear: boolean } {
  let [best, least] = [{ x: 0, y: 0, ...task.size }, Infinity];
  for (const [segment, points, borderCost = 1] of task.at === undefined
    ? usualStops(task, obstacles)
    : stopsAround(task, task.at)) {
    for (const point of points) {
      for (const rect of placesAt(point, segment, task)) {
        const padded = grow(rect, 4, 1.5);
        const cost = obstacles.near(padded).reduce((sum, one) => {
          if (!one.segment) return sum + 8;
          const isOwn = one.id === task.id && rect.height > task.size.height;
          return isOwn || !segmentHits(one.segment, padded) ? sum : sum + (one.kind === 'border' ? borderCost : 3);
        }, 0);
        if (cost === 0) return { rect, isClear: true };
        if (cost < least) [best, least] = [rect, cost];
      }
    }
  }
  return { rect: best, isClear: false };
}

type Stops = readonly [segment: Segment, points: readonly Point[], borderCost?: number];

function* usualStops({ points }: LabelTask, obstacles: Obstacles): Generator<Stops> {
  for (const segment of segmentsOf(points).sort((a, b) => distance(...b) - distance(...a)))
    yield [segment, pointsAlong(segment, obstacles)];
}

/** Points along the whole line, from the one at a share of its length outward. A label rather lies on a border than far from that point. */
function stopsAround({ points }: LabelTask, share: number): Stops[] {
  const offsetOf = (stop: { readonly share: number }): number => Math.abs(stop.share - share);
  const stops = stopsOnLine(points).sort((a, b) => offsetOf(a) - offsetOf(b));
  return [
    ...stops.filter((stop) => offsetOf(stop) <= 0.1).map(({ segment, point }): Stops => [segment, [point]]),
    ...stops.map(({ segment, point }): Stops => [segment, [point], 0]),
  ];
}

/** The places on a line at which a label can be, in steps of one percent. */
export function stopsOnLine(points: readonly Point[]): { share: number; segment: Segment; point: Point }[] {
  const segments = segmentsOf(points);
  const total = segments.reduce((sum, segment) => sum + distance(...segment), 0);
  let end = 0;
  return segments.flatMap((segment) => {
    const [start, length] = [end, (100 * distance(...segment)) / (total || 1)];
    end += length;
    return Array.from({ length: Math.ceil(end) - Math.ceil(start) }, (_, at) => Math.ceil(start) + at).map(
      (percent) => ({
        share: percent / 100,
        segment,
        point: interpolatePoint(...segment, (percent - start) / length),
      }),
    );
  });
}

/** The middle of the longest stretch between the borders that a segment crosses, and then points from the segment's middle outward. */
function pointsAlong(segment: Segment, obstacles: Obstacles): Point[] {
  const [from, to] = segment;
  const axis = axisOf(segment) ?? 1;
  const cuts = obstacles
    .near(boundsAround(segment))
    .filter((one) => one.kind === 'border' && one.segment && axisOf(one.segment) !== axis)
    .map(({ rect }) => (middleOf(rangeOf(rect, axis)) - from[axis]) / (to[axis] - from[axis] || 1));
  const stops = [0, ...cuts.sort((a, b) => a - b), 1];
  const stretches = stops
    .slice(1)
    .map((end, at) => [stops[at] ?? 0, end] as const)
    .sort((a, b) => b[1] - b[0] - a[1] + a[0]);
  const steps = Math.min(30, Math.ceil(distance(from, to) / 10));
  const others = Array.from({ length: steps }, (_, at) => [0.5 - at / (2 * steps), 0.5 + at / (2 * steps)]).flat();
  return [...stretches.slice(0, 1).map(middleOf), ...others].map((share) => interpolatePoint(from, to, share));
}

function placesAt([x, y]: Point, segment: Segment, { size, isSplit, points }: LabelTask): Rect[] {
  const { width, height } = size;
  const [lefts, tops] = [
    [x + SIDE_GAP, x - SIDE_GAP - width],
    [y - TOP_GAP - height, y + TOP_GAP],
  ];
  const axis = axisOf(segment);
  if (axis === 1) return lefts.map((left) => ({ ...size, x: left, y: y - height / 2 }));
  if (axis === undefined) return tops.flatMap((top) => lefts.map((left) => ({ ...size, x: left, y: top })));
  const split = { x: x - width / 2, y: y - (height + SPLIT_GAP) / 2, width, height: height + SPLIT_GAP };
  return [
    ...(isSplit && points.length === 2 ? [split] : []),
    ...tops.map((top) => ({ ...size, x: x - width / 2, y: top })),
  ];
}
