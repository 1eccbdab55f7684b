import { memoize } from '../../core/lazy.ts';
import type { ElementId } from '../../core/model/element.ts';
import { worstOf, type ServiceStatus } from '../../core/resilience/serviceStatus.ts';
import { isAvailable, runsInSeveralPartitions, type ServiceSubject } from '../../kinds/common/index.ts';
import type { ViewContext } from '../../kinds/contract/kind.ts';
import type { DataStatus } from '../../kinds/contract/kindResilience.ts';
import { resilienceOfKinds } from '../../kinds/resilience.ts';

/** The status of a service in a simulated state. */
export function statusOf(subject: ServiceSubject, view: ViewContext): ServiceStatus {
  const data = worstOf(subject.storageIds.map(dataStatusIn(view)));
  if (subject.storageIds.length > 0 && runsInSeveralPartitions(subject.element, view)) return 'split-brain';
  if (data === 'split-brain' || data === 'data-lost') return data;
  if (!isAvailable(subject.element, view)) return 'unavailable';
  return resilienceOfKinds.some((kind) => kind.isDegraded?.(subject, view)) ? 'degraded' : data;
}

/** The partitions of a state, and what each side of a split brain stands to lose. */
export function describeDivision(view: ViewContext): readonly string[] {
  return resilienceOfKinds.flatMap((kind) => kind.describeDivision?.(view) ?? []);
}

const dataStatusIn = memoize((view: ViewContext) => {
  const known = new Map<ElementId, DataStatus>();
  const dataStatusOf = (id: ElementId): DataStatus => {
    const storage = view.index.get(id);
    if (!storage || known.has(id)) return known.get(id) ?? 'available';
    // Ends the recursion for storage that rests on itself.
    known.set(id, 'available');
    let status: DataStatus | undefined;
    for (const kind of resilienceOfKinds) status ??= kind.dataStatus?.(storage, view, dataStatusOf);
    known.set(id, (status ??= worstOf(view.paths.restsOn(id).map(dataStatusOf)) as DataStatus));
    return status;
  };
  return dataStatusOf;
});
