import { groupBy } from '#core/model/groupBy.ts';
import { graphTree } from '../graphTree.ts';
import type { Axis, LayoutEdge, LayoutGraph, Point, Range, Rect } from '../layout.ts';
import {
  across,
  AXES,
  centerOf,
  gapBetween,
  intersect,
  lengthOf,
  middleOf,
  NO_RECT,
  pointOn,
  rangeOf,
} from '../rects.ts';

/** One end of an edge. */
export interface End {
  readonly id: string;
  /** For a network, its line. */
  readonly rect: Rect;
  readonly isFrame: boolean;
  readonly hasRows: boolean;
  /** The other end is inside this frame. */
  readonly isAround: boolean;
  /** The side that faces the other end: 0 is the left or the top. */
  readonly side: 0 | 1;
  /** The best place along that side, which keeps the lines there in order. */
  port: number;
  /** On a card, the room that is left to the lines before and after it, which it would otherwise cross. */
  reserved: Range;
}

/** An edge that is ready to be routed. */
export interface Connection {
  readonly edge: LayoutEdge;
  readonly ends: readonly [End, End];
  /** The axis along which the ends are apart. */
  readonly axis: Axis;
  /** The containers that the line may pass through. */
  readonly zones: ReadonlySet<string>;
}

const PORT_PITCH = 14;

export function connectionsOf(
  graph: LayoutGraph,
  rects: ReadonlyMap<string, Rect>,
  rails: ReadonlyMap<string, Rect>,
): Connection[] {
  const tree = graphTree(graph);
  const rectOf = (id: string): Rect => rails.get(id) ?? rects.get(id) ?? NO_RECT;
  const all = tree.edges.map(({ edge, children, containerId }): Connection => {
    const isApart = (axis: Axis): boolean =>
      lengthOf(intersect(rangeOf(rectOf(children[0]), axis), rangeOf(rectOf(children[1]), axis))) < 0;
    const axis =
      isApart(0) && (graph.direction === 'LR' || !isApart(1)) && !edge.ends.some((id) => rails.has(id)) ? 0 : 1;
    const endAt = (id: string, otherId: string): End => ({
      id,
      rect: rectOf(id),
      isFrame: tree.nodeOf(id).frame !== undefined,
      hasRows: tree.nodeOf(id).hasRows === true,
      isAround: id !== otherId && tree.pathTo(otherId).includes(id),
      side: children[0] === children[1] || centerOf(rectOf(id))[axis] < centerOf(rectOf(otherId))[axis] ? 1 : 0,
      port: 0,
      reserved: [0, 0],
    });
    const inner = edge.ends.flatMap((id) => tree.pathTo(id).slice(tree.pathTo(containerId).length, -1));
    const [from, to] = edge.ends;
    return { edge, axis, ends: [endAt(from, to), endAt(to, from)], zones: new Set([containerId, ...inner]) };
  });
  const terminals = all.flatMap(({ edge, ends, axis }) =>
    AXES.map((at): Terminal => {
      const [end, other] = [ends[at], ends[across(at)]];
      const offset = centerOf(rects.get(other.id) ?? NO_RECT)[across(axis)] - centerOf(end.rect)[across(axis)];
      // The lines to networks nest: the farther the network, the nearer to the middle.
      const slope =
        (rails.has(other.id) ? 1_000 * (Math.sign(offset) || 1) : offset) /
        (1 + Math.abs(centerOf(other.rect)[axis] - centerOf(end.rect)[axis]));
      return { edge, end, axis, slope };
    }),
  );
  for (const own of groupBy(terminals, ({ end, axis }) => `${end.id} ${axis} ${end.side}`).values()) spreadPorts(own);
  const distanceOf = ({ ends }: Connection): number => gapBetween(ends[0].rect, ends[1].rect);
  // Short lines go first, because they have the fewest alternatives.
  return all.sort((a, b) => distanceOf(a) - distanceOf(b));
}

interface Terminal {
  readonly edge: LayoutEdge;
  readonly end: End;
  readonly axis: Axis;
  readonly slope: number;
}

/** Spreads the ends at one side of a node around its middle, with room for the labels between them. */
function spreadPorts(terminals: readonly [Terminal, ...Terminal[]]): void {
  const [{ end, axis }] = terminals;
  const range = portRange(end, axis);
  const sorted = terminals.toSorted((a, b) => a.slope - b.slope);
  const pitches = sorted
    .slice(0, -1)
    .map(
      ({ edge: { label, detourLabel = label } }, at) =>
        PORT_PITCH + (at === 0 ? 0 : ((axis === 0 ? label?.height : detourLabel?.width) ?? 0)),
    );
  const total = pitches.reduce((sum, pitch) => sum + pitch, 0);
  const scale = Math.min(1, lengthOf(range) / (total || 1));
  let port = middleOf(range) - (scale * total) / 2;
  sorted.forEach((terminal, at) => {
    terminal.end.port = port;
    if (end.hasRows && axis === 1)
      terminal.end.reserved = [Math.min(1, at) * PORT_PITCH, Math.min(1, sorted.length - 1 - at) * PORT_PITCH];
    port += scale * (pitches[at] ?? 0);
  });
}

/** Where a line along an axis can meet an end, away from its corners. */
export function portRange({ rect, reserved }: End, axis: Axis): Range {
  const [start, end] = rangeOf(rect, across(axis));
  const inset = Math.min(axis === 0 ? 8 : 12, (end - start) / 4);
  const [before, after] = axis === 1 ? reserved : [0, 0];
  return [start + inset + before, end - inset - after];
}

/** The point at which a line along an axis meets a side of an end. */
export function borderPoint({ rect }: End, axis: Axis, side: 0 | 1, port: number): Point {
  return pointOn(axis, rangeOf(rect, axis)[side], port);
}
