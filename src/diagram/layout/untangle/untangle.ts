import { distance } from '../geometry.ts';
import type { Layout, LayoutArrow, LayoutBox, Point } from '../layout.ts';
import { moveLayout } from '../packLayouts.ts';
import type { Rect } from '../scene.ts';
import { findRoute, type RouteTask } from './findRoute.ts';
import { innerRoute, loopRoute } from './innerRoute.ts';
import {
  borderOf,
  boundsAround,
  contains,
  flatten,
  grow,
  overlaps,
  pathHits,
  textArea,
  type Obstacle,
} from './obstacles.ts';
import { placeLabel, slideTitle } from './placeTexts.ts';
import { shapeRoute } from './shapeRoute.ts';

/** The ends of a line in the order of its curve: the ids of boxes or groups. */
export interface LineEnds {
  readonly id: string;
  readonly ends: readonly [string, string];
  readonly heads: readonly [boolean, boolean];
  /** The line gets a new route if Graphviz leads it the long way around. */
  readonly isDirect?: boolean;
}

/** What `untangle` needs besides the layout. It is plain data that follows from the DOT text. */
export interface Wiring {
  readonly lines: readonly LineEnds[];
  readonly isRounded: boolean;
  /** The boxes that are not ellipses. */
  readonly rectangles?: readonly string[];
}

/** The geometric tests for one layout, few enough to stay well within the time limit of the worker. Lines that are left over keep Graphviz's route. */
const BUDGET = 8_000_000;

/** Lines this far from the area between a line's ends are not considered when it is routed or labeled. */
const NEIGHBORHOOD = 150;

/** A line makes a detour if it is this many times as long as the distance between its ends. */
const DETOUR = 1.25;

interface Line extends LineEnds {
  arrow: LayoutArrow;
  path: readonly Point[];
  bounds: Rect;
  isRerouted: boolean;
}

/**
 * Graphviz routes lines around boxes, but not around frames or their titles. This moves titles aside, reroutes the lines that still pass through a
 * title, a box or an unrelated frame, and then moves labels off the lines. Everything else stays as Graphviz drew it.
 */
export function untangle(layout: Layout, { lines: wired, isRounded, rectangles }: Wiring): Layout {
  const lines = wired.flatMap((line): Line[] => {
    const arrow = layout.arrows[line.id];
    return arrow ? [{ ...line, ...measured(arrow), isRerouted: false }] : [];
  });
  const angular = new Set(rectangles);
  const boxes = new Map(Object.entries(layout.boxes).map(([id, box]) => [id, { ...box, isRound: !angular.has(id) }]));
  const frames = Object.values(layout.groups);
  const endsOf = ({ ends }: Line): Obstacle[] => ends.flatMap((id) => boxes.get(id) ?? layout.groups[id] ?? []);
  const foreignTo = (line: Line): Obstacle[] => {
    const ends = endsOf(line).map((end) => grow(end, -0.5));
    const isRelated = (area: Rect): boolean => ends.some((end) => contains(area, end));
    return [...frames, ...boxes.values()].filter((area) => !isRelated(area));
  };
  const passes = ({ path, bounds }: Line, areas: readonly Obstacle[], margin: number): boolean =>
    areas.some((area) => overlaps(grow(bounds, margin), area) && pathHits(path, grow(area, margin)));

  const blocked = new Set(
    lines.filter((line) => passes(line, foreignTo(line), 0.5) || isAstray(line, endsOf(line)) || isDetour(line)),
  );
  const sound = lines.filter((line) => !blocked.has(line)).map(({ path }) => path);
  const groups = Object.entries(layout.groups).map(([id, frame]) => [id, slideTitle(frame, sound)] as const);
  const titles = groups.flatMap(([, frame]) => textArea(frame.lines) ?? []);
  for (const line of lines) if (passes(line, titles, 1.5)) blocked.add(line);

  const budget = { steps: BUDGET };
  const loops = new Map<Obstacle, number>();
  const lengthOf = ({ bounds }: Line): number => bounds.width + bounds.height;
  // Short lines go first, because they have the fewest alternatives.
  for (const line of [...blocked].sort((a, b) => lengthOf(a) - lengthOf(b))) {
    blocked.delete(line);
    const [tail, head] = endsOf(line);
    if (!tail || !head || budget.steps <= 0) continue;
    const near = grow(boundsAround([tail, head].flatMap(borderOf)), NEIGHBORHOOD);
    const others = [
      ...lines.filter((one) => one !== line && !blocked.has(one) && overlaps(near, one.bounds)).map(({ path }) => path),
      ...frames.filter((frame) => frame !== tail && frame !== head && overlaps(near, frame)).map(borderOf),
    ];
    const outer = contains(tail, head) ? tail : contains(head, tail) ? head : undefined;
    const obstacles = outermost(
      [...foreignTo(line), ...titles],
      [tail, head].filter((end) => end !== outer),
    );
    const task: RouteTask = { ends: [tail, head], heads: line.heads, obstacles, others, budget };
    let route: Point[] | undefined;
    if (outer === undefined) route = findRoute(task);
    else if (tail !== head)
      route = innerRoute(task, outer === tail ? 0 : 1, line.path.at(outer === tail ? 0 : -1) ?? [0, 0]);
    else if (frames.includes(outer as LayoutBox)) {
      route = loopRoute(outer, loops.get(outer) ?? 0);
      loops.set(outer, (loops.get(outer) ?? 0) + 1);
    }
    if (!route) continue;
    Object.assign(line, measured({ ...line.arrow, ...shapeRoute(route, task, isRounded) }), { isRerouted: true });
  }

  placeLabels(lines, [...boxes.values(), ...titles], frames);
  const arrows = Object.fromEntries(lines.map(({ id, arrow }) => [id, arrow]));
  return withinBounds({ ...layout, groups: Object.fromEntries(groups), arrows }, lines);
}

/** The line of an arrow as a polyline, including its heads. */
export function pathOf(arrow: LayoutArrow): Point[] {
  const path = flatten(arrow.curve);
  for (const [, tip] of arrow.heads) {
    const gapTo = (end: Point | undefined): number => (tip && end ? Math.hypot(tip[0] - end[0], tip[1] - end[1]) : 0);
    if (tip) path.splice(gapTo(path[0]) < gapTo(path.at(-1)) ? 0 : path.length, 0, tip);
  }
  return path;
}

function measured(arrow: LayoutArrow): Pick<Line, 'arrow' | 'path' | 'bounds'> {
  const path = pathOf(arrow);
  return { arrow, path, bounds: boundsAround(path) };
}

/** True if a line runs through one of its own ends, which happens when Graphviz fails to clip it at a frame. */
function isAstray({ path }: Line, ends: readonly Obstacle[]): boolean {
  return ends.some((end) => pathHits(path, grow(end, -3)));
}

function isDetour({ isDirect, path }: Line): boolean {
  if (isDirect !== true) return false;
  const [start = [0, 0], end = start]: readonly (Point | undefined)[] = [path[0], path.at(-1)];
  const length = path.reduce((sum, point, at) => sum + distance(path[at - 1] ?? point, point), 0);
  return length > DETOUR * distance(start, end);
}

/** Drops the obstacles that lie inside another one or inside an end. */
function outermost(obstacles: readonly Obstacle[], ends: readonly Obstacle[]): Obstacle[] {
  const frames = [...obstacles, ...ends].filter((area) => area.isRound !== true);
  return obstacles.filter((area) => !frames.some((frame) => frame.width > area.width && contains(frame, area)));
}

function placeLabels(lines: readonly Line[], fixed: readonly Rect[], frames: readonly LayoutBox[]): void {
  const budget = { steps: BUDGET };
  const labeled = lines.filter(({ arrow }) => arrow.lines.length > 0);
  const labels = new Map(labeled.map((line) => [line, line.isRerouted ? undefined : textArea(line.arrow.lines)]));
  for (const line of labeled) {
    labels.delete(line);
    const near = grow(line.bounds, NEIGHBORHOOD);
    const placed = placeLabel(line.arrow.lines, line.path, !line.isRerouted, {
      paths: lines.filter(({ bounds }) => overlaps(near, bounds)),
      budget,
      areas: [...fixed, ...labels.values()].flatMap((area) => (area && overlaps(near, area) ? [area] : [])),
      frames: frames.filter((frame) => overlaps(near, frame)),
    });
    line.arrow = { ...line.arrow, lines: placed };
    labels.set(line, textArea(placed));
  }
}

/** Enlarges the layout to hold detours and labels that lie outside it. */
function withinBounds(layout: Layout, lines: readonly Line[]): Layout {
  const areas = lines.flatMap(({ bounds, arrow }) => [bounds, textArea(arrow.lines) ?? bounds]);
  const { x, y, width, height } = boundsAround([{ ...layout, x: 0, y: 0 }, ...areas].flatMap(borderOf));
  return { ...moveLayout(layout, -x, -y), width, height };
}
