import { groupBy } from '#core/model/groupBy.ts';
import { INFINITY, readScore, type Cib } from '#formats/pacemaker/cib.ts';
import { compileCib, type Item, type Top } from './compileCib.ts';
import { nodesOf } from './nodesOf.ts';
import { NOWHERE, schedule, type Assignment, type Variation } from './schedule.ts';

type Schedule = ReadonlyMap<string, Assignment>;

/** What the scheduler does at the start of a cluster and after the loss of each node. */
export interface Trials {
  /** The primitives whose placement depends on a detail that the scheduler only approximates. */
  readonly uncertain: readonly string[];
  /** The nodes on which each primitive ran. */
  readonly used: ReadonlyMap<string, ReadonlySet<number>>;
}

/** The promotion score of an instance whose data is in sync. */
const PROMOTABLE = 10_000;
/** The score that DRBD sets for up-to-date data while a peer is disconnected (ocf_linbit_drbd(7)). */
const UP_TO_DATE = 1_000;
/** The most work for the trials, as resources times the square of the nodes. Above it, all competing resources are uncertain. */
const MAX_WORK = 10_000;
/** Pacemaker schedules again after each transition, with the stickiness of the new placement. */
const TRANSITIONS = 3;

const byPriority = (tops: readonly Top[]): readonly Top[] =>
  tops.toSorted((a, b) => (b.items[0]?.priority ?? 0) - (a.items[0]?.priority ?? 0));

const REVERSED: Variation = { reorder: (tops) => byPriority(tops.toReversed()) };
const OTHER_TIES: Variation = { promotesLast: true };
/** The unchanged scheduler, with the lower promotion scores after the loss of a node. */
const DEGRADED: Variation = {};
const OF_COLOCATIONS: readonly Variation[] = [
  { isUnscaled: true, groupWeight: 2 },
  { rollsBack: true },
  REVERSED,
  OTHER_TIES,
  DEGRADED,
];
const OF_CAPACITY: readonly Variation[] = [{ fitsAlone: true }];

/** Schedules each event with each variation, and compares the results. `canPromote` is false for a node without a replica. */
export function runTrials(cib: Cib, canPromote: (id: string, node: number) => boolean): Trials {
  const { items, strategy } = compileCib(cib);
  const nodes = nodesOf(cib);
  const needy = strategy === 'default' ? [] : items.filter(({ utilization }) => utilization.length > 0);
  const competing = [...needy, ...items.filter(hasRivalColocations)];
  const used = new Map<string, Set<number>>();
  if (items.length * nodes.length ** 2 > MAX_WORK)
    return { uncertain: competing.flatMap(({ primitiveIds }) => primitiveIds), used };
  const variations = competing.length === 0 ? [] : [...OF_COLOCATIONS, ...(needy.length > 0 ? OF_CAPACITY : [])];
  const run = (before: Schedule, lost: number | undefined, variation?: Variation): Schedule => {
    const current = (id: string): Assignment => {
      const { started, promoted } = before.get(id) ?? NOWHERE;
      return { started: started.filter((at) => at !== lost), promoted: promoted.filter((at) => at !== lost) };
    };
    const most = lost !== undefined && variation === DEGRADED ? UP_TO_DATE : INFINITY;
    const promotionScore = (id: string, at: number): number =>
      canPromote(id, at)
        ? Math.min(most, readScore(nodes[at]?.attributes.get(`master-${id}`) ?? String(PROMOTABLE)))
        : -INFINITY;
    const online = nodes.map((node, at) => ({ ...node, isOnline: at !== lost }));
    return schedule(
      cib,
      { nodes: online, isFrozen: false, current, canRun: () => true, canStop: () => true, promotionScore },
      variation,
    );
  };
  const shown = shownIn(cib);
  const start = run(shown, undefined);
  const uncertain = new Set<string>();
  for (const lost of [undefined, ...nodes.keys()]) {
    const expected = lost === undefined ? start : run(start, lost);
    for (const [id, { started }] of expected) used.set(id, new Set([...(used.get(id) ?? []), ...started]));
    for (const variation of variations) {
      let result = lost === undefined ? shown : start;
      for (let round = 0; round < TRANSITIONS; round += 1) result = run(result, lost, variation);
      for (const [id, { started }] of result) {
        const other = expected.get(id)?.started ?? [];
        // Without utilization, Pacemaker follows the order of the configuration, so another order only stands for other ties.
        const isTie = variation === OTHER_TIES || (variation === REVERSED && needy.length === 0);
        // A tie matters only if it stops a resource that is reported as running.
        if (isTie ? started.length < other.length : started.join() !== other.join()) uncertain.add(id);
      }
    }
  }
  return { uncertain: [...uncertain], used };
}

/** True unless the item only follows its own group, or a single clone with a mandatory colocation. */
function hasRivalColocations({ follows, top }: Item): boolean {
  return (
    follows.length > 1 ||
    follows.some(({ score, primary }) => score < INFINITY || (primary.top !== top && !primary.clone))
  );
}

/** Where the imported status shows the resources. */
function shownIn(cib: Cib): Schedule {
  const positions = new Map(nodesOf(cib).map(({ name }, at) => [name, at]));
  const on = (list: readonly { readonly node: string }[]): readonly number[] =>
    list.flatMap(({ node }) => positions.get(node) ?? []);
  return new Map(
    [...groupBy(cib.status?.running ?? [], ({ id }) => id)].map(([id, list]) => [
      id,
      { started: on(list), promoted: on(list.filter(({ isPromoted }) => isPromoted)) },
    ]),
  );
}
