import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementId } from '../model/element.ts';
import type { SimulationBehavior } from './behavior.ts';

/** The directly failed elements and all elements that fail as a consequence. */
export function propagateFailures(
  broken: readonly ElementId[],
  index: DesignIndex,
  behaviors: readonly SimulationBehavior[],
): ReadonlySet<ElementId> {
  const failed = new Set<ElementId>();
  const queue = [...broken];
  for (let id = queue.pop(); id !== undefined; id = queue.pop()) {
    if (failed.has(id)) continue;
    failed.add(id);
    const element = index.get(id);
    if (element) for (const behavior of behaviors) queue.push(...(behavior.spread?.(element, index, failed) ?? []));
  }
  return failed;
}
