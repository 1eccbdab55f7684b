import { INFINITY } from '#formats/pacemaker/cib.ts';
import type { Compiled, Item, Top } from './compileCib.ts';
import { addScores, type SchedulerNode } from './scores.ts';

interface ItemFacts {
  /** The score on each node, before colocations are applied. */
  scoresOf(item: Item): readonly number[];
  /** The node on which the item runs. */
  nodeOf(item: Item): number | undefined;
}

/**
 * The order in which the top-level resources are assigned: by priority and, if utilization counts, by the score on the current node and then on
 * each node (Pacemaker Explained, Utilization and Placement Strategy: Allocation Details).
 */
export function assignmentOrder(
  { items, strategy }: Compiled,
  nodes: readonly SchedulerNode[],
  facts: ItemFacts,
): readonly Top[] {
  const firsts = items.filter((item) => item === item.top.items[0]);
  const byCapacity = (a: number, b: number): number =>
    [...(nodes[a]?.capacity ?? [])].reduce(
      (sum, [name, amount]) => sum + Math.sign((nodes[b]?.capacity.get(name) ?? 0) - amount),
      0,
    );
  const byName = (a: number, b: number): number => ((nodes[a]?.name ?? '') < (nodes[b]?.name ?? '') ? -1 : 1);
  const ranked =
    strategy === 'default'
      ? []
      : [...nodes.keys()].sort((a, b) => (strategy === 'balanced' ? byCapacity(a, b) : 0) || byName(a, b));
  const keyOf = (item: Item): readonly number[] => {
    if (strategy === 'default') return [item.priority];
    const scores = withPrimaries(item, facts);
    return [item.priority, scores[facts.nodeOf(item) ?? -1] ?? -INFINITY, ...ranked.map((at) => scores[at] ?? 0)];
  };
  return firsts
    .map((item) => ({ top: item.top, key: keyOf(item) }))
    .sort((a, b) => a.key.map((value, at) => (b.key[at] ?? 0) - value).find(Boolean) ?? 0)
    .map(({ top }) => top);
}

/** Adds the scores of the resources that the item is colocated with, unless they leave no node. */
function withPrimaries(item: Item, facts: ItemFacts): readonly number[] {
  return item.follows.reduce((scores, { primary, score }) => {
    const theirs = facts.scoresOf(primary.top.items[0] ?? primary);
    const merged = scores.map((own, at) => {
      const other = theirs[at] ?? 0;
      return score < 0 && other < 0 ? own : addScores(own, Math.round((other * score) / INFINITY));
    });
    return merged.some((one) => one >= 0) ? merged : scores;
  }, facts.scoresOf(item));
}
