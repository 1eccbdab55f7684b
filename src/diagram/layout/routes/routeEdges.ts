import { once } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { graphTree } from '../graphTree.ts';
import type { Axis, LayoutGraph, Point, Rect, Route, LayoutNode } from '../layout.ts';
import { grow, overlaps, centerOf, segmentsOf, boundsAround, cornersOf } from '../rects.ts';
import { borderPoint, connectionsOf, type Connection } from './connections.ts';
import { obstaclesOf, segmentObstacle, extensionTo } from './obstacles.ts';
import { placeLabel } from './placeLabel.ts';
import { createRouteSearch, type FoundRoute } from './searchRoute.ts';
import { diagonalRoute, straightRoute } from './straightRoutes.ts';
import { createTrackGrid, TOLL, type TrackGrid } from './trackGrid.ts';
import { createLaneRouter } from './outerLanes.ts';

/** A place that needs more room along an axis. */
export interface Shortage {
  readonly at: Point;
  readonly axis: Axis;
  readonly amount: number;
  /** Text is covered. */
  readonly isText: boolean;
  /** The edge whose label found no place. */
  readonly labelOf?: string;
}

export interface Routing {
  readonly routes: ReadonlyMap<string, Route>;
  readonly shortages: readonly Shortage[];
  /** The graph is too large for the best routes. */
  readonly isRough: boolean;
}

/** The limits of exact routing: the number of edges, and their product with the area. */
const MOST_EXACT = { edges: 120, work: 2.5e8 };

/** Routes and labels the edges between placed nodes: the `urgent` ones, then those that can be straight, and then the rest around them. */
export function routeEdges(graph: LayoutGraph, rects: ReadonlyMap<string, Rect>, urgent: ReadonlySet<string>): Routing {
  const [routes, shortages] = [new Map<string, Route>(), [] as Shortage[]];
  const bounds = boundsAround([...rects.values()].flatMap(cornersOf));
  const { width, height } = bounds;
  const isRough = graph.edges.length > MOST_EXACT.edges || graph.edges.length * width * height > MOST_EXACT.work;
  if (graph.edges.length === 0) return { routes, shortages, isRough };
  const obstacles = obstaclesOf(graph, rects);
  const all = connectionsOf(graph, rects, obstacles.rails);
  const open = (): Connection[] => all.filter(({ edge }) => !routes.has(edge.id));
  const grid = once(() => createTrackGrid(graph, rects, obstacles, open()));
  const search = once(() => createRouteSearch(grid(), obstacles, open().length, isRough));
  const bundles = new Map<string | undefined, (readonly Point[])[]>();

  const take = ({ edge: { id, bundle, ends } }: Connection, route: Route | undefined): boolean => {
    if (!route) return false;
    routes.set(id, route);
    if (bundle !== undefined && !bundles.get(bundle)?.push(route.points)) bundles.set(bundle, [route.points]);
    for (const segment of segmentsOf(route.points)) {
      // A long line beside a large graph is in nobody's way.
      if (graph.edges.length <= MOST_EXACT.edges || overlaps(grow(bounds, 30), boundsAround(segment)))
        obstacles.add(segmentObstacle('line', id, segment));
    }
    const extension = extensionTo(obstacles, ends[1], route.points.at(-1)?.[0] ?? 0);
    if (extension) obstacles.add(segmentObstacle('line', ends[1], extension));
    return true;
  };
  const mustMerge = ({ edge }: Connection): boolean =>
    !graph.hasDiagonals && bundles.has(edge.bundle) && !obstacles.rails.has(edge.ends[1]);
  const busOf = ({ edge }: Connection): LayoutNode['bus'] => graphTree(graph).nodeOf(edge.ends[1]).bus;
  const isRouter = (one: Connection): boolean =>
    busOf(one) !== undefined && graphTree(graph).nodeOf(one.edge.ends[0]).like === 'box';
  // The lines among peers go first and are always straight. Any other is left to the search if it would cross a line.
  const turnOf = (one: Connection): number => (one.edge.isReplication || busOf(one)?.isLocal ? 0 : busOf(one) ? 2 : 1);
  const straight = (one: Connection): boolean =>
    !mustMerge(one) && take(one, straightRoute(one, obstacles, turnOf(one) === 0 || isRough));
  const diagonal = (one: Connection): boolean => graph.hasDiagonals && take(one, diagonalRoute(one, obstacles));
  // A route beside which the label has no place is closed while the next best one is tried.
  const withRoomForLabel = (one: Connection, tries: number): FoundRoute | undefined => {
    const [found, { id, label: usual, detourLabel: size = usual }, { tolls }] = [search()(one, []), one.edge, grid()];
    if (
      !found ||
      !size ||
      tries === 1 ||
      placeLabel({ id, points: found.points, size, isSplit: false }, obstacles).isClear
    )
      return found;
    const before = found.states.slice(2, -2).map((state) => [state, tolls[state] ?? 0] as const);
    for (const [state, toll] of before) tolls[state] = Math.max(toll, TOLL.crowded);
    const other = withRoomForLabel(one, tries - 1);
    for (const [state, toll] of before) tolls[state] = toll;
    return other && placeLabel({ id, points: other.points, size, isSplit: false }, obstacles).isClear ? other : found;
  };
  const bent = (one: Connection): boolean => {
    const trunks = bundles.get(one.edge.bundle);
    const found = (trunks && search()(one, trunks)) ?? withRoomForLabel(one, isRough ? 1 : 5);
    const points = found?.points ?? one.ends.map((end) => borderPoint(end, one.axis, end.side, end.port));
    if (found) shortages.push(...(isRough ? [] : crowdedPlaces(found.states, one, grid())));
    else shortages.push(...points.map((at) => ({ at, axis: one.axis, amount: 12, isText: true })));
    return take(one, { points, joinsRows: false });
  };
  const label = ({ edge }: Connection): void => {
    const { id, isLabelSplit: isSplit = false } = edge;
    const route = routes.get(id);
    const size = route?.joinsRows ? edge.label : (edge.detourLabel ?? edge.label);
    if (!route || !size) return;
    const { rect, isClear } = placeLabel(
      { id, points: route.points, size, isSplit: isSplit && size === edge.label, at: edge.labelAt },
      obstacles,
    );
    routes.set(id, { ...route, label: rect });
    obstacles.add({ kind: 'label', id, rect });
    const need = { at: centerOf(rect), isText: true, labelOf: id };
    if (!isClear)
      shortages.push({ ...need, axis: 1, amount: size.height }, { ...need, axis: 0, amount: size.width / 3 });
  };

  // A label must not take the place of the line from a router to its network.
  if (urgent.size > 0) all.filter((one) => isRouter(one) && straight(one)).forEach(label);
  for (const one of open().filter(({ edge }) => urgent.has(edge.id))) if (straight(one) || bent(one)) label(one);
  if (graph.edges.length > MOST_EXACT.edges) {
    const onLane = createLaneRouter(bounds, obstacles);
    for (const one of open()) if (one.edge.bundle === undefined && take(one, onLane(one))) label(one);
  }
  [
    ...open()
      .sort((a, b) => turnOf(a) - turnOf(b))
      .filter(straight),
    ...open().filter(diagonal),
  ].forEach(label);
  const hasLabel = ({ edge }: Connection): number => Number((edge.label ?? edge.detourLabel) !== undefined);
  for (const one of open().sort((a, b) => hasLabel(b) - hasLabel(a))) if (bent(one)) label(one);
  return { routes, shortages, isRough };
}

/** Where a route runs on another line, along a border, through a label or through an unrelated frame. */
function crowdedPlaces(
  states: readonly number[],
  { zones: own }: Connection,
  { tolls, zones, zoneNumbers, pointOf }: TrackGrid,
): Shortage[] {
  const allowed = new Set([...own].map((id) => zoneNumbers.get(id)));
  const crowded = states.filter((state) => (tolls[state] ?? 0) >= TOLL.crowded || !allowed.has(zones[state >> 1]));
  return [...groupBy(crowded, (state) => `${state & 1} ${pointOf(state)[state & 1 ? 0 : 1]}`).values()].map((run) => ({
    at: pointOf(run[run.length >> 1] ?? run[0]),
    axis: run[0] & 1 ? 0 : 1,
    amount: 12,
    isText: run.some((state) => tolls[state] === TOLL.label),
  }));
}
