import { graphTree } from '../graphTree.ts';
import type { LayoutGraph, LayoutNode, NodeFrame, Rect } from '../layout.ts';
import {
  boundsAround,
  clamp,
  cornersOf,
  grow,
  lengthOf,
  intersect,
  NO_RECT,
  overlaps,
  rangeOf,
  segmentsOf,
  type Segment,
} from '../rects.ts';

/** Something that lines and labels keep clear of. Lines can cross those that are segments. */
export interface Obstacle {
  readonly kind: 'box' | 'title' | 'label' | 'border' | 'rail' | 'line';
  /** The node or edge that it belongs to. */
  readonly id: string;
  readonly rect: Rect;
  readonly segment?: Segment;
}

/** A spatial index. */
export interface Obstacles {
  readonly all: readonly Obstacle[];
  /** How far the line of each network can reach. */
  readonly rails: ReadonlyMap<string, Rect>;
  /** How far it reaches so far. */
  readonly buses: ReadonlyMap<string, Rect>;
  add(obstacle: Obstacle): void;
  near(area: Rect): Obstacle[];
}

const BUCKET = 160;

export function segmentObstacle(kind: Obstacle['kind'], id: string, segment: Segment): Obstacle {
  return { kind, id, segment, rect: boundsAround(segment) };
}

/** The boxes, titles, borders and networks of a placed graph. */
export function obstaclesOf(graph: LayoutGraph, rects: ReadonlyMap<string, Rect>): Obstacles {
  const [all, buckets, rails] = [[] as Obstacle[], new Map<number, Obstacle[]>(), new Map<string, Rect>()];
  const buses = new Map<string, Rect>();
  const add = (obstacle: Obstacle): void => {
    const { kind, id, rect } = obstacle;
    if (kind === 'line' && rails.has(id)) buses.set(id, boundsAround([rect, buses.get(id) ?? rect].flatMap(cornersOf)));
    all.push(obstacle);
    for (const key of keysOf(obstacle.rect)) if (!buckets.get(key)?.push(obstacle)) buckets.set(key, [obstacle]);
  };
  for (const node of graph.nodes) {
    const { id, frame, bus } = node;
    const rect = rects.get(id);
    if (!rect) continue;
    if (frame) {
      for (const side of segmentsOf([...cornersOf(rect), [rect.x, rect.y]])) add(segmentObstacle('border', id, side));
      if (frame.title.width > 0) add({ kind: 'title', id, rect: titleArea(frame, rect) });
    } else if (bus) {
      const rail = segmentObstacle('rail', id, railOf(node, graph, rects));
      rails.set(id, rail.rect);
      add(rail);
      add(
        segmentObstacle('line', id, [
          [Math.max(rect.x, rail.rect.x), rail.rect.y],
          [rect.x + rect.width, rail.rect.y],
        ]),
      );
      add({ kind: 'title', id, rect: { ...rect, width: bus.labelWidth, height: rect.height - (bus.isLocal ? 4 : 0) } });
    } else add({ kind: 'box', id, rect });
  }
  const near = (area: Rect): Obstacle[] => {
    const found = new Set<Obstacle>();
    for (const key of keysOf(area))
      for (const one of buckets.get(key) ?? []) if (overlaps(area, one.rect)) found.add(one);
    return [...found];
  };
  return { all, rails, buses, add, near };
}

function keysOf({ x, y, width, height }: Rect): number[] {
  const keys: number[] = [];
  for (let column = Math.floor(x / BUCKET); column * BUCKET <= x + width; column += 1) {
    for (let row = Math.floor(y / BUCKET); row * BUCKET <= y + height; row += 1) keys.push(column * 16_384 + row);
  }
  return keys;
}

function titleArea({ title, padding }: NodeFrame, { x, y, width }: Rect): Rect {
  return {
    ...title,
    width: Math.min(title.width, width - 2 * padding),
    x: x + padding,
    y: y + 6,
  };
}

/** The line of a network can reach to its neighbors, or to the side of its container. */
function railOf({ id, parentId, bus }: LayoutNode, graph: LayoutGraph, rects: ReadonlyMap<string, Rect>): Segment {
  const own = rects.get(id) ?? NO_RECT;
  const siblings = graphTree(graph)
    .childrenOf(parentId)
    .map((node) => ({ node, rect: rects.get(node.id) ?? NO_RECT }));
  const frame = rects.get(parentId);
  let [left, right] = rangeOf(
    frame ? grow(frame, -10) : boundsAround(siblings.flatMap(({ rect }) => cornersOf(rect))),
    0,
  );
  for (const { node, rect } of siblings) {
    if (node.id === id || lengthOf(intersect(rangeOf(own, 1), rangeOf(rect, 1))) < -3) continue;
    const share = node.bus?.isLocal && bus?.isLocal ? 0.5 : node.bus && rect.x < own.x ? 0 : 1;
    if (rect.x > own.x) right = Math.min(right, own.x + own.width + share * (rect.x - own.x - own.width - 16));
    else left = Math.max(left, own.x - share * (own.x - rect.x - rect.width - 16));
  }
  const y = own.y + own.height / (bus?.isLocal ? 1 : 2);
  return [
    [bus?.isLocal ? left : own.x + (bus?.labelWidth ?? 0), y],
    [right, y],
  ];
}

/** The stretch by which the line of a network must grow to reach `x`. Undefined for any other node. */
export function extensionTo({ buses }: Obstacles, id: string, x: number): Segment | undefined {
  const line = buses.get(id);
  return (
    line && [
      [clamp(x, rangeOf(line, 0)), line.y],
      [x, line.y],
    ]
  );
}

/** The number of lines that the line of a network would newly cross on its way to `x`. */
export function crossingsTo(obstacles: Obstacles, id: string, x: number): number {
  const extension = extensionTo(obstacles, id, x);
  if (!extension) return 0;
  const y = extension[0][1];
  return obstacles
    .near(boundsAround(extension))
    .filter(({ kind, rect }) => kind === 'line' && rect.y < y && y < rect.y + rect.height).length;
}
