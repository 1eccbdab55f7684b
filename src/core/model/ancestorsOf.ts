import type { DesignIndex } from './designIndex.ts';
import type { ElementBase, ElementId } from './element.ts';

/**
 * An element and everything that it belongs to, nearest first; empty if there is no such element. Elements that hold each
 * other are refused by a rule; here each comes once.
 */
export function ancestorsOf(index: DesignIndex, id: ElementId): readonly ElementBase[] {
  const line = new Set<ElementBase>();
  for (let at = index.get(id); at && !line.has(at); at = index.parentOf(at)) line.add(at);
  return [...line];
}
