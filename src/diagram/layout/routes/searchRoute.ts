import FlatQueue from 'flatqueue';
import { distance } from '../geometry.ts';
import type { Axis, Point, Rect } from '../layout.ts';
import {
  across,
  AXES,
  axisOf,
  boundsAround,
  gapBetween,
  grow,
  lengthOf,
  middleOf,
  pointOn,
  rangeOf,
  segmentsOf,
  clamp,
  intersect,
  type Segment,
} from '../rects.ts';
import { borderPoint, portRange, type Connection, type End } from './connections.ts';
import { crossingsTo, type Obstacles } from './obstacles.ts';
import { TOLL, type TrackGrid } from './trackGrid.ts';

/** A state at which a route can start or end, and the points that lead from there to the end of the line. */
interface Gate {
  readonly cost: number;
  rest(): readonly Point[];
}

export interface FoundRoute {
  readonly points: readonly Point[];
  /** The states that the route passes. */
  readonly states: readonly number[];
}

/** Finds the cheapest right-angled line. It can join one of `trunks`, which lead to the same end. */
export type RouteSearch = (connection: Connection, trunks: readonly (readonly Point[])[]) => FoundRoute | undefined;

/** Costs in points of length. */
const COST = { bend: 30, foreignFrame: 500, border: 15, otherSide: 40, farSide: 240, atRow: 150, offPort: 1.2 };
/** The states that the exact searches of one graph may visit. Past its share, a search heads more directly for its goal. */
const BUDGET = 600_000;
/** How far along a very long side a line can end from the nearest place. */
const GATE_REACH = 800;
const ROUGH_LIMIT = 1_500;

/** Creates an A* search for `count` lines. If `isRough`, speed counts for more than crossing a line or a frame. */
export function createRouteSearch(grid: TrackGrid, obstacles: Obstacles, count: number, isRough: boolean): RouteSearch {
  const {
    tracks: [xs, ys],
    tolls,
    zones,
    zoneNumbers,
  } = grid;
  const [columns, rows] = [xs.length, ys.length];
  const costs = new Float32Array(tolls.length);
  const previous = new Int32Array(tolls.length);
  // Marks a state as reached (`run`) or finished (`run + 1`), so that no array is cleared between searches.
  const marks = new Uint16Array(tolls.length);
  const isGoal = new Uint16Array(tolls.length);
  const queue = new FlatQueue<number>();
  const foreignFrame = isRough ? 45 : COST.foreignFrame;
  let run = 0;

  const search = (
    { starts, goals, aim, allowed, crossing }: Task,
    greed: number,
    limit: number,
  ): number | undefined => {
    run += 2;
    queue.clear();
    for (const state of goals.keys()) isGoal[state] = run;
    const [left, top, right, bottom] = [aim.x, aim.y, aim.x + aim.width, aim.y + aim.height];
    const reach = (state: number, from: number, cost: number): void => {
      const toll = tolls[state] ?? TOLL.blocked;
      if (toll === TOLL.blocked || marks[state] === run + 1) return;
      const zone = zones[state >> 1] ?? 0;
      let total = cost + (toll === TOLL.label ? 8 * toll : toll <= TOLL.crossing ? Math.min(crossing, toll) : toll);
      if (allowed[zone] === 0) total += foreignFrame;
      if (from >= 0 && zones[from >> 1] !== zone) total += COST.border;
      if (marks[state] === run && (costs[state] ?? 0) <= total) return;
      marks[state] = run;
      costs[state] = total;
      previous[state] = from;
      const x = xs[(state >> 1) % columns] ?? 0;
      const y = ys[Math.floor((state >> 1) / columns)] ?? 0;
      const dx = Math.max(0, left - x, x - right);
      const dy = Math.max(0, top - y, y - bottom);
      queue.push(state, total + greed * (dx + dy) + ((state & 1 ? dx : dy) > 0 ? COST.bend : 0));
    };
    for (const [state, { cost }] of starts) reach(state, -1, cost);
    let [visited, found] = [0, undefined as number | undefined];
    for (let state = queue.pop(); state !== undefined; state = queue.pop()) {
      // A negative entry stands for leaving through a goal.
      if (state < 0) return ~state;
      if (marks[state] !== run) continue;
      if ((visited += 1) > limit && (found !== undefined || greed < GREEDS[2])) break;
      marks[state] = run + 1;
      const cost = costs[state] ?? 0;
      const goal = isGoal[state] === run ? goals.get(state) : undefined;
      if (goal) {
        queue.push(~state, cost + goal.cost);
        found ??= state;
      }
      const isVertical = (state & 1) === 1;
      const line = isVertical ? ys : xs;
      const at = isVertical ? Math.floor((state >> 1) / columns) : (state >> 1) % columns;
      const step = isVertical ? 2 * columns : 2;
      const here = line[at] ?? 0;
      if (at > 0) reach(state - step, state, cost + here - (line[at - 1] ?? 0));
      if (at + 1 < (isVertical ? rows : columns)) reach(state + step, state, cost + (line[at + 1] ?? 0) - here);
      // A bend near a box leaves no room for an arrowhead.
      reach(state ^ 1, state, cost + COST.bend + 2 * ((tolls[state] ?? 0) + (tolls[state ^ 1] ?? 0)));
    }
    return found;
  };

  const solve = (task: Task): FoundRoute | undefined => {
    let last: number | undefined;
    for (const greed of GREEDS.slice(isRough ? 1 : 0))
      last ??= search(task, greed, isRough ? ROUGH_LIMIT : BUDGET / count);
    if (last === undefined) return undefined;
    const states: number[] = [];
    for (let state = last; state >= 0; state = previous[state] ?? -1) states.push(state);
    states.reverse();
    const bends = states.filter((state, at) => states[at + 1] === (state ^ 1)).map(grid.pointOf);
    return {
      states,
      points: [...(task.starts.get(states[0] ?? 0)?.rest() ?? []), ...bends, ...(task.goals.get(last)?.rest() ?? [])],
    };
  };

  return (connection, trunks) => {
    grid.update();
    const [from, to] = connection.ends;
    const isLoop = from.id === to.id;
    const axes = isRough && from.hasRows && connection.axis === 1 ? [connection.axis] : AXES;
    const crossesOtherFrame = (segment: Segment): boolean =>
      obstacles
        .near(boundsAround(segment))
        .some(({ kind, id }) => kind === 'border' && id !== to.id && !connection.zones.has(id));
    const joints = trunks
      .flatMap((points) =>
        segmentsOf(points).map((segment, at) => ({ points, at, axis: axisOf(segment), rect: boundsAround(segment) })),
      )
      .filter(({ axis, rect }) => axis !== undefined && rect.width + rect.height > 32)
      .sort((a, b) => gapBetween(a.rect, from.rect) - gapBetween(b.rect, from.rect))
      .slice(0, isRough ? 2 : 12)
      .filter(({ points, at }) => isRough || !segmentsOf(points.slice(at + 1)).some(crossesOtherFrame));
    const withCrossings = ([state, gate]: readonly [number, Gate]): readonly [number, Gate] => {
      const crossings = isRough ? 0 : crossingsTo(obstacles, to.id, grid.pointOf(state)[0]);
      return [state, { ...gate, cost: gate.cost + 2 * TOLL.crossing * crossings }];
    };
    const task: Task = {
      starts: new Map(gatesOf(from, isLoop ? [0] : axes, connection, grid)),
      goals: new Map([
        ...(joints.length === 0 || to.rect.height === 0
          ? gatesOf(to, isLoop ? [1] : axes, connection, grid).map(withCrossings)
          : []),
        ...joints
          .flatMap((joint) => gatesOfTrunk(joint, grid))
          .filter(([, gate]) => isRough || !segmentsOf(gate.rest().slice(0, 2)).some(crossesOtherFrame)),
      ]),
      aim:
        joints[0] && (to.rect.height > 0 || gapBetween(joints[0].rect, from.rect) < gapBetween(to.rect, from.rect))
          ? joints[0].rect
          : to.rect,
      crossing: isRough ? 4 : TOLL.crossing,
      allowed: new Uint8Array(zoneNumbers.size),
    };
    for (const id of connection.zones) task.allowed[zoneNumbers.get(id) ?? 0] = 1;
    const found = task.goals.size > 0 ? solve(task) : undefined;
    return found && !isRough && isDetour(found.points)
      ? solve({
          ...task,
          crossing: 3,
          starts: new Map([...task.starts].map(([state, gate]) => [state, { ...gate, cost: gate.cost / 2 }])),
        })
      : found;
  };
}

/** A long way round is harder to follow than a crossing. */
function isDetour(points: readonly Point[]): boolean {
  const { width, height } = boundsAround([...points.slice(0, 1), ...points.slice(-1)]);
  return lengthAlong(points) > 1.5 * (width + height) + 30;
}

/** The weights of the remaining distance in successive searches. */
const GREEDS = [1.01, 6, 30] as const;

interface Task {
  readonly starts: ReadonlyMap<number, Gate>;
  readonly goals: ReadonlyMap<number, Gate>;
  readonly aim: Rect;
  /** The most that it costs to cross a line or to pass close to something. */
  readonly crossing: number;
  /** By zone number, 1 if the line may pass. */
  readonly allowed: Uint8Array;
}

/** The states just outside one side of a rectangle, each with its place along that side. */
function statesBeside(
  rect: Rect,
  [axis, side]: readonly [Axis, 0 | 1],
  range: readonly [number, number],
  grid: TrackGrid,
): (readonly [number, number])[] {
  const [first, after] = grid.within(axis, rangeOf(grow(rect, 2.5), axis));
  const [start, end] = grid.within(across(axis), range);
  const [columns, track, states] = [grid.tracks[0].length, side === 0 ? first - 1 : after, [] as [number, number][]];
  for (let at = start; at < end; at += 1)
    states.push([
      2 * (axis === 0 ? at * columns + track : track * columns + at) + axis,
      grid.tracks[across(axis)][at] ?? 0,
    ]);
  return states;
}

function gatesOf(
  end: End,
  axes: readonly Axis[],
  connection: Connection,
  grid: TrackGrid,
): (readonly [number, Gate])[] {
  const isRail = end.rect.height === 0;
  return (isRail ? ([1] as const) : axes).flatMap((axis) =>
    AXES.flatMap((side) => {
      const whole = portRange(end, axis);
      const nearest = clamp(
        middleOf(rangeOf(connection.ends[end === connection.ends[0] ? 1 : 0].rect, across(axis))),
        whole,
      );
      const narrow = intersect(whole, [nearest - GATE_REACH, nearest + GATE_REACH]);
      const range = lengthOf(narrow) < 12 ? ([middleOf(narrow) - 6, middleOf(narrow) + 6] as const) : narrow;
      // A bent line at the side of a card would seem to mean the row there. Between peers, it runs below.
      const [facingAxis, facingSide] =
        connection.edge.rows && connection.axis === 0 ? [1, 1] : [connection.axis, end.side];
      const isFacing = axis === facingAxis && side === facingSide;
      const extra = end.hasRows && axis === 0 ? COST.atRow * (connection.edge.rows ? 5 : connection.axis) : 0;
      const best = isFacing && axis === connection.axis ? end.port : middleOf(range);
      // On a long side, the nearest place is as good as the middle.
      const weight = isRail ? 0 : lengthOf(range) > 260 ? 0.1 : COST.offPort;
      const border = boundsAround([pointOn(axis, rangeOf(end.rect, axis)[side], 0)]);
      return statesBeside(border, [axis, end.isAround ? across(side) : side], range, grid)
        .filter(([state]) => !isRail || grid.tolls[state - 2 * grid.tracks[0].length * (2 * side - 1)] !== TOLL.blocked)
        .map(([state, port]) => {
          const row = axis === 0 && connection.axis === 1 && connection.edge.rows?.[connection.ends.indexOf(end)];
          const cost = row
            ? COST.otherSide + 8 * Math.abs(port - end.rect.y - middleOf(row))
            : extra +
              weight * Math.abs(port - best) +
              (isFacing
                ? 0
                : (axis === facingAxis ? COST.farSide : COST.otherSide) +
                  Math.min(30, lengthOf(rangeOf(end.rect, axis)) / 4));
          return [state, { cost, rest: () => [borderPoint(end, axis, side, port)] }] as const;
        });
    }),
  );
}

interface Joint {
  readonly points: readonly Point[];
  /** The number of the segment. */
  readonly at: number;
  readonly axis: Axis | undefined;
  readonly rect: Rect;
}

function gatesOfTrunk({ points, at, axis, rect }: Joint, grid: TrackGrid): (readonly [number, Gate])[] {
  if (axis === undefined) return [];
  const remaining = Math.min(300, lengthAlong(points.slice(at + 1)));
  const aside = AXES.flatMap((side) =>
    statesBeside(rect, [across(axis), side], rangeOf(grow(rect, -10), axis), grid).map(([state, port]) => {
      const rest = (): Point[] => [pointOn(axis, port, rangeOf(rect, across(axis))[0]), ...points.slice(at + 1)];
      return [
        state,
        {
          cost: COST.bend + 0.5 * (remaining + Math.min(100, Math.abs(port - (points[at + 1]?.[axis] ?? port)))),
          rest,
        },
      ] as const;
    }),
  );
  // At a corner, a line can go straight on into the segment.
  const [start] = rangeOf(rect, axis);
  const behind =
    at === 0 ? [] : statesBeside(rect, [axis, points[at]?.[axis] === start ? 0 : 1], rangeOf(rect, across(axis)), grid);
  return [
    ...aside,
    ...behind.map(([state]) => [state, { cost: remaining / 2, rest: () => points.slice(at) }] as const),
  ];
}

function lengthAlong(points: readonly Point[]): number {
  return segmentsOf(points).reduce((sum, segment) => sum + distance(...segment), 0);
}
