import { changedElements } from '../model/changedElements.ts';
import type { Design } from '../model/design.ts';
import type { ElementId } from '../model/element.ts';
import type { Finding } from './rule.ts';

/**
 * Applies the fixes of the first findings without checking in between, for as long as one cannot make another needless: they are of one rule, add
 * and delete nothing, and none changes an element that another changes or reports. Undefined if that holds for fewer than two.
 */
export function applyIndependentFixes<T extends Finding>(
  start: Design,
  findings: readonly T[],
): { readonly design: Design; readonly done: readonly T[] } | undefined {
  if (findings[0]?.ruleId !== findings[1]?.ruleId) return undefined;
  const [changed, involved] = [new Set<ElementId>(), new Set<ElementId>()];
  const done: T[] = [];
  let design = start;
  for (const finding of findings) {
    const { ruleId, fix, elementId, related } = finding;
    if (!fix || fix.followUps?.length || ruleId !== findings[0]?.ruleId) break;
    // An edit that adds an element is discarded, so it must not use up an id.
    const next = fix.edit(design, (type) => `unused-${type}`);
    const { removed, added } = changedElements(design.elements, next.elements);
    const ids = added.map(({ id }) => id);
    const isPatch = ids.length > 0 && ids.length === removed.length && removed.every(({ id }, at) => id === ids[at]);
    const named = [elementId, ...related, ...ids];
    if (!isPatch || ids.some((id) => involved.has(id)) || named.some((id) => changed.has(id))) break;
    for (const id of ids) changed.add(id);
    for (const id of named) involved.add(id);
    done.push(finding);
    design = next;
  }
  return done.length > 1 ? { design, done } : undefined;
}
