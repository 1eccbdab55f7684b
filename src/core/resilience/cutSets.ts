import type { Steps } from '../steps.ts';
import { isOutage, worstOf, type ServiceStatus } from './serviceStatus.ts';

/** A system whose components fail one after the other. */
export interface FailureModel {
  readonly componentIds: readonly string[];
  /** The status of each service without failures. */
  readonly statuses: readonly ServiceStatus[];
  /** Gives the status of a service, by its position, after the failures. */
  statusesAfter(sequence: readonly string[]): (service: number) => ServiceStatus;
}

/** A minimal set of failures that takes a service down, in at least one order. */
export interface CutSet {
  /** The order of failures that gives `status`. */
  readonly elementIds: readonly string[];
  /** The worst outcome of all orders. */
  readonly status: ServiceStatus;
  /** True if another order has a better outcome. */
  readonly dependsOnOrder: boolean;
}

/**
 * The minimal cut sets of each service up to a given size, smallest first. Each set is simulated in every order, unless it contains a smaller cut
 * set of every service. A service that is already down has none.
 */
export function* findCutSets(
  model: FailureModel,
  maxOrder: number,
  onProgress?: (done: number) => void,
): Steps<CutSet[][]> {
  const { componentIds } = model;
  const services = model.statuses.map((start, at) => ({ at, start, keys: new Set<string>(), cutSets: [] as CutSet[] }));
  const working = services.filter(({ start }) => !isOutage(start));
  const total = Array.from({ length: maxOrder }, (_, at) => componentIds.length ** (at + 1)).reduce((a, b) => a + b, 0);
  let done = 0;
  for (let order = 1; order <= maxOrder; order += 1) {
    for (const ids of combinations(componentIds, order)) {
      const subsets = properSubsets(ids).map(keyOf);
      const open = working.filter(({ keys }) => !subsets.some((key) => keys.has(key)));
      const sequences = permutations(ids);
      done += sequences.length;
      if (open.length === 0) continue;
      const states = sequences.map(model.statusesAfter);
      for (const { at, keys, cutSets } of open) {
        const statuses = states.map((statusOf) => statusOf(at));
        if (!statuses.some(isOutage)) continue;
        const status = worstOf(statuses);
        keys.add(keyOf(ids));
        const elementIds = sequences[statuses.indexOf(status)] ?? ids;
        cutSets.push({ elementIds, status, dependsOnOrder: statuses.some((other) => other !== status) });
      }
      onProgress?.(done / total);
      yield;
    }
  }
  return services.map(({ cutSets }) => cutSets);
}

function keyOf(ids: readonly string[]): string {
  return ids.join(' ');
}

function* combinations(ids: readonly string[], size: number): Generator<readonly string[]> {
  if (size === 0) yield [];
  else
    for (const [at, id] of ids.entries())
      for (const rest of combinations(ids.slice(at + 1), size - 1)) yield [id, ...rest];
}

function properSubsets(ids: readonly string[]): (readonly string[])[] {
  return ids.slice(1).flatMap((_, at) => [...combinations(ids, at + 1)]);
}

function permutations(ids: readonly string[]): (readonly string[])[] {
  if (ids.length < 2) return [ids];
  return ids.flatMap((id, at) => permutations(ids.toSpliced(at, 1)).map((rest) => [id, ...rest]));
}
