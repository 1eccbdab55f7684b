import { INFINITY, isPromotedRole, isYes, readScore, type Cib } from '#formats/pacemaker/cib.ts';
import { assignmentOrder } from './assignmentOrder.ts';
import { compileCib, type Colocation, type Compiled, type Item, type Role, type Top } from './compileCib.ts';
import { addScores, scoreOn, type SchedulerNode } from './scores.ts';
import { memoize } from '#core/lazy.ts';

/** The nodes on which a primitive is active, as indexes into the node list. */
export interface Assignment {
  readonly started: readonly number[];
  readonly promoted: readonly number[];
  /** Set if another node had the same score, so that their loads decided. */
  readonly isBalanced?: true;
}

/** The scheduler's inputs other than the configuration. Resources are named by the id of a primitive, and nodes by their position. */
export interface SchedulerInput {
  readonly nodes: readonly SchedulerNode[];
  /** True while nothing may be started or promoted. */
  readonly isFrozen: boolean;
  current(id: string): Assignment;
  /** False if the resource would fail on the node. */
  canRun(id: string, node: number): boolean;
  /** False if the resource cannot be stopped on the node. */
  canStop(id: string, node: number): boolean;
  /** The promotion score on the node. Undefined if the agent has set none; a location constraint can then still allow a promotion. */
  promotionScore(id: string, node: number): number | undefined;
}

/** A change to a detail in which Pacemaker versions differ, or that this scheduler approximates. */
export interface Variation {
  /** Changes the order in which the top-level resources are assigned. */
  readonly reorder?: (tops: readonly Top[]) => readonly Top[];
  /** True if the score of a colocation does not scale the preferences of indirect dependents, as in Pacemaker 2.1.5. */
  readonly isUnscaled?: boolean;
  /** How often the dependents of a group count where the group is itself a dependent. Default: once. */
  readonly groupWeight?: number;
  /** True if a clone also ignores a dependent that can run on none of the nodes that the clone prefers. */
  readonly rollsBack?: boolean;
  /** True if the last of equally ranked instances is promoted, instead of the first. */
  readonly promotesLast?: boolean;
  /** True if a node needs room only for the resource, and not for those that must run with it. */
  readonly fitsAlone?: boolean;
}

export const NOWHERE: Assignment = { started: [], promoted: [] };

/** One score for each node. */
type Scores = readonly number[];

interface Run extends Compiled {
  readonly input: SchedulerInput;
  readonly variation: Variation;
  readonly scores: Map<Item, Scores>;
  readonly assigned: Map<Item, Assignment>;
  readonly pending: Set<Item>;
  /** The number of resources on each node, and its remaining capacity. */
  readonly load: number[];
  readonly free: readonly Map<string, number>[];
}

/** Limits the recursion depth in colocation chains, and the work per item when chains branch. */
const MAX_DEPTH = 200;
const MAX_MERGES = 2_000;

/**
 * Places all resources by score, like Pacemaker's scheduler (Pacemaker Explained, Resource Constraints). A resource is assigned after its
 * colocation primaries and considers its dependents' preferences. Unmet orders can then cancel its start.
 */
export function schedule(cib: Cib, input: SchedulerInput, variation: Variation = {}): ReadonlyMap<string, Assignment> {
  const compiled = compileCib(cib);
  const run: Run = {
    ...compiled,
    input,
    variation,
    scores: new Map(compiled.items.map((item) => [item, ownScores(item, compiled, input)])),
    assigned: new Map(),
    pending: new Set(),
    load: input.nodes.map(() => 0),
    free: input.nodes.map(({ capacity }) => new Map(capacity)),
  };
  const tops = assignmentOrder(compiled, input.nodes, {
    scoresOf: (item) => run.scores.get(item) ?? [],
    nodeOf: (item) => currentOf(item, input).started[0],
  });
  for (const { items } of variation.reorder?.(tops) ?? tops) for (const item of items) assign(item, run);
  applyOrders(run);
  const assignments = new Map<string, Assignment>();
  for (const item of run.items) {
    const assigned = run.assigned.get(item) ?? NOWHERE;
    item.primitiveIds.forEach((id, at) =>
      assignments.set(id, at < item.enabled || !item.isManaged ? assigned : NOWHERE),
    );
  }
  return assignments;
}

function currentOf({ primitiveIds }: Item, input: SchedulerInput): Assignment {
  return input.current(primitiveIds[0] ?? '');
}

function locationScores(item: Item, node: SchedulerNode, isPromoted: boolean): readonly number[] {
  const scores: number[] = [];
  for (const { location, counts } of item.locations) {
    const score = isPromotedRole(location.role) === isPromoted ? scoreOn(node, location) : undefined;
    if (score !== undefined) scores.push(counts ? score : 0);
  }
  return scores;
}

/** An item's score on each node from its own location constraints and stickiness, before colocations are applied. */
function ownScores(item: Item, { isOptIn }: Compiled, input: SchedulerInput): Scores {
  const { started } = currentOf(item, input);
  return input.nodes.map((node, at) => {
    const { isOnline, attributes } = node;
    const isClosed = !isOnline || isYes(attributes.get('standby')) || isYes(attributes.get('maintenance'));
    if (isClosed || (input.isFrozen && !started.includes(at))) return -INFINITY;
    const fails = (id: string): boolean =>
      !input.canRun(id, at) || (failCountsOf(attributes).get(id) ?? 0) >= item.migrationThreshold;
    const scores = locationScores(item, node, false);
    if ((isOptIn && scores.length === 0) || item.primitiveIds.slice(0, item.enabled).some(fails)) return -INFINITY;
    return scores.reduce(addScores, started.includes(at) && !item.clone ? item.stickiness : 0);
  });
}

const failCountsOf = memoize(
  (attributes: SchedulerNode['attributes']) =>
    new Map(
      [...attributes].flatMap(([name, value]) =>
        name.startsWith('fail-count-') ? [[name.slice('fail-count-'.length), readScore(value)] as const] : [],
      ),
    ),
);

/** The nodes on which Pacemaker leaves the item as it is. */
function fixedNodes(item: Item, { input }: Run): readonly number[] {
  return currentOf(item, input).started.filter(
    (at) =>
      !item.isManaged ||
      isYes(input.nodes[at]?.attributes.get('maintenance')) ||
      item.primitiveIds.some((id) => !input.canStop(id, at)),
  );
}

function assign(item: Item, run: Run): Assignment | undefined {
  if (run.assigned.has(item) || run.pending.has(item) || run.pending.size > MAX_DEPTH) return run.assigned.get(item);
  run.pending.add(item);
  let scores = run.scores.get(item) ?? [];
  // Each colocation applies before the next primary is assigned, so that this one considers the nodes that are left.
  for (const colocation of item.follows) {
    const { primary } = colocation;
    const isWhole = primary.top !== item.top && !primary.top.items.some((one) => run.pending.has(one));
    for (const one of isWhole ? primary.top.items : [primary]) assign(one, run);
    if (colocation.dependentRole !== 'promoted') scores = follow(scores, colocation, run);
    run.scores.set(item, scores);
  }
  const { started: running } = currentOf(item, run.input);
  const own = scores;
  for (const colocation of item.followers) {
    if (colocation.hasInfluence || running.length === 0)
      scores = withDependent(scores, colocation, run, item.clone !== undefined);
  }
  const fixed = fixedNodes(item, run);
  const most = item.enabled === 0 || !item.isManaged ? 0 : (item.clone?.max ?? 1);
  const usable = item.clone ? scores.map((score, at) => ((own[at] ?? 0) < 0 ? -INFINITY : score)) : scores;
  const ranked = rankNodes(item, usable, run);
  const [last, next] = [ranked[most - 1], ranked[most]];
  const isBalanced =
    next !== undefined && fixed.length < most && (fixed.length > 0 || usable[last ?? next] === usable[next]);
  const started = [...new Set([...fixed, ...ranked])].slice(0, Math.max(most, fixed.length)).sort((a, b) => a - b);
  for (const at of started) {
    run.load[at] = (run.load[at] ?? 0) + item.primitiveIds.length;
    for (const { name, value } of item.utilization)
      run.free[at]?.set(name, (run.free[at].get(name) ?? 0) - Number(value));
  }
  const promoted = item.clone ? promote(item, started, scores, run) : [];
  const assignment: Assignment = isBalanced ? { started, promoted, isBalanced } : { started, promoted };
  // Once assigned, a resource has no preference for other nodes.
  run.scores.set(
    item,
    scores.map((score, at) => (started.includes(at) ? score : -INFINITY)),
  );
  run.pending.delete(item);
  run.assigned.set(item, assignment);
  return assignment;
}

function nodesIn({ started, promoted }: Assignment, role: Role): readonly number[] {
  return role === 'any' ? started : role === 'promoted' ? promoted : started.filter((at) => !promoted.includes(at));
}

/** Whether two nodes count as the same for a colocation. */
function isAlike(a: number, b: number, { attribute }: Colocation, { input: { nodes } }: Run): boolean {
  return attribute === undefined
    ? a === b
    : nodes[a]?.attributes.get(attribute) === nodes[b]?.attributes.get(attribute);
}

/** Applies a colocation with an already assigned resource. An optional colocation never stops the dependent. */
function follow(scores: Scores, colocation: Colocation, run: Run): Scores {
  const { primary, primaryRole, score } = colocation;
  const assignment = run.assigned.get(primary);
  if (!assignment) return scores;
  const isPromotable = primary.clone?.isPromotable === true;
  const nodes = nodesIn(assignment, isPromotable ? primaryRole : 'any');
  if (!isPromotable && primaryRole === 'promoted' && score < 0) return scores;
  // A mandatory colocation only excludes nodes. With a role of a clone, it also adds the score of the instance.
  const bonusOn = (at: number): number => {
    if (score < INFINITY) return score;
    if (colocation.dependentRole === 'promoted') return primary.clone && primaryRole === 'any' ? 0 : score;
    if (!isPromotable || primaryRole === 'any') return 0;
    return Math.max(0, run.input.promotionScore(primary.primitiveIds[0] ?? '', at) ?? 0);
  };
  const changed = scores.map((own, at) => {
    const host = nodes.find((other) => isAlike(at, other, colocation, run));
    if (host !== undefined) return addScores(own, bonusOn(host));
    return score >= INFINITY ? -INFINITY : own;
  });
  return Math.abs(score) >= INFINITY || changed.some((one) => one >= 0) ? changed : scores;
}

/**
 * Adds the preferences of a dependent resource and of its own dependents, weighted by the colocation's score. They are ignored if they
 * would leave no node. For a clone they only rank the nodes, and never ban one.
 */
function withDependent(start: Scores, first: Colocation, run: Run, isForClone: boolean): Scores {
  const visiting = new Set([first.primary]);
  let merges = 0;
  const merge = (scores: Scores, colocation: Colocation, outer: number): Scores => {
    const { dependent, score } = colocation;
    merges += 1;
    if (visiting.has(dependent) || visiting.size > MAX_DEPTH || merges > MAX_MERGES) return scores;
    const factor = (outer * score) / INFINITY;
    const theirs = run.scores.get(dependent) ?? [];
    const kept = new Set<number>();
    let merged: Scores = scores.map((own, at) => {
      const wish =
        colocation.attribute === undefined
          ? (theirs[at] ?? 0)
          : Math.max(...theirs.filter((_, other) => isAlike(at, other, colocation, run)));
      if (factor < 0 && wish < 0) return own;
      const sum = addScores(own, Math.round(factor * wish) || Math.sign(factor * wish));
      if (!isForClone || sum >= 0 || own < 0) return sum;
      if (own > 0) kept.add(at);
      return own > 0 ? -INFINITY : 0;
    });
    if ((kept.size === 0 || run.variation.rollsBack) && !merged.some((one) => one >= 0)) return scores;
    visiting.add(dependent);
    const { isUnscaled, groupWeight = 1 } = run.variation;
    for (const next of dependent.followers.filter(({ hasInfluence }) => hasInfluence)) {
      const isOutside = dependent.top.form === 'group' && next.dependent.top !== dependent.top;
      for (let count = isOutside ? groupWeight : 1; count > 0; count -= 1)
        merged = merge(merged, next, isUnscaled ? Math.sign(factor) : factor);
    }
    visiting.delete(dependent);
    return merged.map((one, at) => (kept.has(at) ? 1 : one));
  };
  return merge(start, first, 1);
}

/** The usable nodes, best first. Ties go to the node with the most free capacity or the fewest resources. */
function rankNodes(item: Item, scores: Scores, run: Run): readonly number[] {
  const { strategy, load, free, input } = run;
  const running = item.clone ? currentOf(item, input).started : [];
  const usable = scores.map((_, at) => at).filter((at) => (scores[at] ?? 0) >= 0);
  const capacityOrder = (a: number, b: number): number =>
    [...(free[a] ?? [])].reduce((sum, [name, amount]) => sum + Math.sign((free[b]?.get(name) ?? 0) - amount), 0);
  return (strategy === 'default' ? usable : withCapacity(item, usable, run)).toSorted(
    (a, b) =>
      Number(running.includes(b)) - Number(running.includes(a)) ||
      (scores[b] ?? 0) - (scores[a] ?? 0) ||
      (strategy === 'balanced' ? capacityOrder(a, b) : 0) ||
      (strategy === 'minimal' ? 0 : (load[a] ?? 0) - (load[b] ?? 0)),
  );
}

/** The nodes with room for the item and all that must run with it, or else those with room for the item. */
function withCapacity(item: Item, nodes: readonly number[], { free, assigned, variation }: Run): readonly number[] {
  const together = new Set([item]);
  for (const { follows, followers } of item.clone || variation.fitsAlone ? [] : together) {
    for (const { dependent, primary, score } of [...follows, ...followers])
      for (const other of [dependent, primary])
        if (score >= INFINITY && !assigned.has(other) && !other.clone) together.add(other);
  }
  const fitting = (items: Iterable<Item>): readonly number[] => {
    const needs = new Map<string, number>();
    for (const { utilization } of items)
      for (const { name, value } of utilization) needs.set(name, (needs.get(name) ?? 0) + Number(value));
    return nodes.filter((at) => [...needs].every(([name, amount]) => amount <= (free[at]?.get(name) ?? 0)));
  };
  const forAll = fitting(together);
  return forAll.length > 0 ? forAll : fitting([item]);
}

/** Chooses the nodes to promote on. The agent's score decides which instances are eligible; role constraints and dependents rank them. */
function promote(item: Item, started: readonly number[], scores: Scores, run: Run): readonly number[] {
  const { input } = run;
  if (!item.clone?.isPromotable) return [];
  const before = currentOf(item, input).promoted;
  const fixed = fixedNodes(item, run);
  let priorities: Scores = input.nodes.map((node, at) => {
    if (!started.includes(at) || fixed.includes(at) || (input.isFrozen && !before.includes(at))) return -INFINITY;
    const own = item.primitiveIds.flatMap((id) => input.promotionScore(id, at) ?? []);
    return locationScores(item, node, true).reduce(addScores, own.length > 0 ? own.reduce(addScores) : -1);
  });
  for (const colocation of item.follows)
    if (colocation.dependentRole === 'promoted') priorities = follow(priorities, colocation, run);
  let ranks: Scores = priorities.map((priority, at) =>
    priority < 0 ? -INFINITY : addScores(priority, scores[at] ?? 0),
  );
  for (const colocation of item.followers) {
    if (colocation.primaryRole === 'promoted' && colocation.hasInfluence)
      ranks = withDependent(ranks, colocation, run, true);
  }
  const best = (run.variation.promotesLast ? started.toReversed() : started)
    .filter((at) => (ranks[at] ?? -1) >= 0)
    .sort((a, b) => (ranks[b] ?? 0) - (ranks[a] ?? 0) || Number(before.includes(b)) - Number(before.includes(a)));
  const staying = fixed.filter((at) => before.includes(at));
  return [...staying, ...best].slice(0, Math.max(item.clone.promotedMax, staying.length));
}

/** Cancels starts and promotions whose order constraints cannot be met, also for the resources colocated with them. */
function applyOrders(run: Run): void {
  const { assigned, orders, input, items } = run;
  const activeOn = (item: Item, role: Role): readonly number[] =>
    item.enabled < item.primitiveIds.length && item.isManaged ? [] : nodesIn(assigned.get(item) ?? NOWHERE, role);
  const restrict = (item: Item, isPromotion: boolean, allows: (node: number) => boolean): boolean => {
    const old = assigned.get(item) ?? NOWHERE;
    const keeps = (at: number): boolean => allows(at) || fixedNodes(item, run).includes(at);
    const [started, promoted] = [isPromotion ? old.started : old.started.filter(keeps), old.promoted.filter(keeps)];
    assigned.set(item, { ...old, started, promoted });
    return started.length + promoted.length < old.started.length + old.promoted.length;
  };
  const planned = new Map(assigned);
  for (let isChanged = true; isChanged;) {
    isChanged = false;
    for (const { first, second, isPromotion, isSymmetrical } of orders) {
      const allows = (at: number): boolean =>
        (!isSymmetrical && nodesIn(currentOf(second, input), isPromotion ? 'promoted' : 'any').includes(at)) ||
        first.some((one) => {
          const nodes = activeOn(one.item, one.isPromotion ? 'promoted' : 'any');
          return one.item.clone && second.clone?.interleave ? nodes.includes(at) : nodes.length > 0;
        });
      if (restrict(second, isPromotion, allows)) isChanged = true;
    }
    for (const { dependent, primary, score, primaryRole } of items.flatMap(({ follows }) => follows)) {
      const blocked = nodesIn(planned.get(primary) ?? NOWHERE, primaryRole).filter(
        (at) => !nodesIn(assigned.get(primary) ?? NOWHERE, primaryRole).includes(at),
      );
      if (score >= INFINITY && blocked.length > 0 && restrict(dependent, false, (at) => !blocked.includes(at)))
        isChanged = true;
    }
  }
}
