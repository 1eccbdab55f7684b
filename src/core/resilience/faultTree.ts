import { createDisjointSets } from '../model/disjointSets.ts';
import { groupBy } from '../model/groupBy.ts';

type Sets = readonly (readonly string[])[];

/** The event that all components of at least one cut set are down. Components fail independently. */
export interface FaultTree {
  readonly probability: number;
  /** The Birnbaum importance: the outage probability with the component down, minus the probability with it up. */
  importanceOf(componentId: string): number;
}

/** Solves the tree exactly, by Shannon decomposition with shared subproblems, as a binary decision diagram does. */
export function solveFaultTree(cutSets: Sets, unavailabilityOf: (componentId: string) => number): FaultTree {
  const known = new Map<string, number>();
  const solve = (sets: Sets): number => {
    if (sets.some((set) => set.length === 0)) return 1;
    // Summing logarithms preserves the precision of small probabilities.
    const logUp = independentParts(sets).reduce((sum, part) => sum + Math.log1p(-solveConnected(part)), 0);
    return Math.abs(Math.expm1(logUp));
  };
  const solveConnected = (sets: Sets): number => {
    const [only] = sets;
    if (only && sets.length === 1) return only.reduce((product, id) => product * unavailabilityOf(id), 1);
    const key = sets
      .map((set) => set.join(' '))
      .sort()
      .join('|');
    let probability = known.get(key);
    if (probability === undefined) {
      const pivot = mostFrequent(sets);
      const down = unavailabilityOf(pivot);
      probability = down * solve(givenDown(sets, pivot)) + (1 - down) * solve(givenUp(sets, pivot));
      known.set(key, probability);
    }
    return probability;
  };
  const sorted = cutSets.map((set) => set.toSorted());
  const memberIds = new Set(sorted.flat());
  return {
    probability: solve(sorted),
    importanceOf: (id) => (memberIds.has(id) ? solve(givenDown(sorted, id)) - solve(givenUp(sorted, id)) : 0),
  };
}

/** The probability that more than `order` components are down at once. It bounds what larger cut sets can add. */
export function truncationBound(unavailabilities: readonly number[], order: number): number {
  let exactly = [1, ...Array.from({ length: order }, () => 0)];
  let more = 0;
  for (const down of unavailabilities) {
    more += (exactly[order] ?? 0) * down;
    exactly = exactly.map((probability, count, before) => probability * (1 - down) + (before[count - 1] ?? 0) * down);
  }
  return more;
}

function givenUp(sets: Sets, id: string): Sets {
  return sets.filter((set) => !set.includes(id));
}

/** The cut sets that remain if the component is down, without those that are no longer minimal. */
function givenDown(sets: Sets, id: string): Sets {
  const shortened = sets.filter((set) => set.includes(id)).map((set) => set.filter((other) => other !== id));
  const isMinimal = (set: readonly string[]): boolean =>
    !shortened.some((small) => small.every((one) => set.includes(one)));
  return [...shortened, ...givenUp(sets, id).filter(isMinimal)];
}

function independentParts(sets: Sets): readonly Sets[] {
  if (sets.length < 2) return sets.map((set) => [set]);
  const parts = createDisjointSets();
  for (const [first = '', ...others] of sets) for (const id of others) parts.join(first, id);
  return [...groupBy(sets, ([first = '']) => parts.find(first)).values()];
}

function mostFrequent(sets: Sets): string {
  const uses = [...groupBy(sets.flat(), (id) => id).values()];
  return uses.reduce((best, next) => (next.length > best.length ? next : best))[0];
}
