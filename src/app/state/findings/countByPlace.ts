import type { ElementId } from '#core/model/element.ts';
import { isToDo } from '#core/model/unknownFields.ts';
import type { Finding, Severity } from '#core/rules/rule.ts';
import { causeOf } from './groupByCause.ts';

/** The active findings at one place in a diagram: their number, the worst severity, and their elements. */
export interface FindingCount {
  readonly count: number;
  readonly bySeverity: Readonly<Record<Severity, number>>;
  readonly worst: Severity;
  readonly elementIds: readonly ElementId[];
}

/** Counts active findings at the places that `placesOf` returns for each element. As in the status bar, a cause counts once. The findings must be sorted by severity. */
export function countByPlace(
  findings: readonly Finding[],
  placesOf: (id: ElementId) => readonly ElementId[],
): ReadonlyMap<ElementId, FindingCount> {
  const counts = new Map<
    ElementId,
    { count: number; bySeverity: Record<Severity, number>; worst: Severity; elementIds: ElementId[] }
  >();
  const known = new Map<ElementId, readonly ElementId[]>();
  const counted = new Set<string>();
  for (const finding of findings) {
    const { elementId, severity, waived } = finding;
    if (waived !== undefined || isToDo(finding)) continue;
    const isNew = !known.has(elementId);
    const places = known.get(elementId) ?? placesOf(elementId);
    known.set(elementId, places);
    for (const place of places) {
      let entry = counts.get(place);
      if (!entry) {
        entry = { count: 0, bySeverity: { error: 0, warning: 0, info: 0 }, worst: severity, elementIds: [] };
        counts.set(place, entry);
      }
      if (isNew) entry.elementIds.push(elementId);
      const cause = causeOf(finding);
      if (typeof cause === 'string') {
        if (counted.has(place + cause)) continue;
        counted.add(place + cause);
      }
      entry.count += 1;
      entry.bySeverity[severity] += 1;
    }
  }
  return counts;
}
