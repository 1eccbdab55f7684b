import type { Axis, Rect, Point, Route, Layout, LayoutGraph } from './layout.ts';
import { createMeasurer } from './measureCells.ts';
import { PAGE } from './layout.ts';
import { EMPTY_GRID } from '#core/model/grid.ts';
import { placeCells } from './placeCells.ts';
import { across, pointOn, axisOf, lengthOf, rangeOf, NO_RECT } from './rects.ts';
import { atOrigin } from './packLayouts.ts';
import { isSameValue } from '#core/model/isSameValue.ts';

/**
 * Fits an earlier layout to new sizes without routing: the boxes keep their rows, and each line follows its ends.
 * The pane shows it until the exact layout is ready. Undefined unless both graphs have the same boxes and lines.
 */
export function stretchLayout(graph: LayoutGraph, before: LayoutGraph, layout: Layout): Layout | undefined {
  const { contents, widenedGaps = new Map<string, number>() } = layout;
  if (!hasSameStructure(graph, before)) return undefined;
  const root = createMeasurer(graph, contents, widenedGaps).ofGrid(PAGE, contents.get(PAGE)?.grid ?? EMPTY_GRID);
  const { rects } = placeCells(root, graph);
  const oldEnds = new Map(before.edges.map(({ id, ends }) => [id, ends]));
  const routes = new Map<string, Route>();
  for (const { id, ends } of graph.edges) {
    const route = layout.routes.get(id);
    if (!route) return undefined;
    const shiftAt = (end: 0 | 1): Point =>
      shiftOf(
        route.points.at(-end) ?? [0, 0],
        layout.rects.get(oldEnds.get(id)?.[end] ?? '') ?? NO_RECT,
        rects.get(ends[end]) ?? NO_RECT,
      );
    routes.set(id, stretchRoute(route, shiftAt(0), shiftAt(1)));
  }
  return { ...atOrigin({ rects, routes, contents }), widenedGaps };
}

function hasSameStructure(
  { nodes, edges: _new, ...settings }: LayoutGraph,
  { nodes: oldNodes, edges: _old, ...oldSettings }: LayoutGraph,
): boolean {
  const keys = ['id', 'parentId', 'peers', 'isStacked', 'rank'] as const;
  return (
    nodes.length === oldNodes.length &&
    nodes.every((node, at) => keys.every((key) => node[key] === oldNodes[at]?.[key])) &&
    isSameValue(settings, oldSettings)
  );
}

/** How far a point on the border of a box moves with it. */
function shiftOf(point: Point, before: Rect, after: Rect): Point {
  const along = (axis: Axis): number => {
    const [from, to] = [rangeOf(before, axis), rangeOf(after, axis)];
    const offset = point[axis] - from[0];
    return offset > Math.min(lengthOf(from), lengthOf(to)) - 0.5 ? to[1] - from[1] : to[0] - from[0];
  };
  return [along(0), along(1)];
}

/** Moves each half of a line with its end. The segment in the middle keeps its direction. */
function stretchRoute({ points, label, joinsRows }: Route, start: Point, end: Point): Route {
  const middle = points.length >> 1;
  const axis = axisOf([points[middle - 1] ?? start, points[middle] ?? end]);
  const joint = axis === undefined ? end : pointOn(axis, end[axis], start[across(axis)]);
  return {
    joinsRows,
    points: points.map(([x, y], at) => {
      const [dx, dy] = at < middle ? start : at === middle ? joint : end;
      return [x + dx, y + dy];
    }),
    label: label && { ...label, x: label.x + (start[0] + joint[0]) / 2, y: label.y + (start[1] + joint[1]) / 2 },
  };
}
