import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isOutage, worstOf, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import {
  isServedByStandby,
  directUsersOf,
  isCorrupted,
  isDependent,
  membersOf,
  Mount,
  runsInSeveralPartitions,
  separationTest,
  spreadOutages,
  subjectsOf,
  tiersOf,
  withRequired,
  worksByItself,
  type Dependent,
  type ServiceSubject,
} from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { DataStatus } from '#kinds/contract/kindResilience.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import type { CompositeSubject, ReportSubject, StorageSubject } from './subjects.ts';

/** The status of a subject. It is down if something that it depends on is down, has lost its data or is in a split brain. */
export function statusOf(subject: ReportSubject, view: ViewContext, ownOf = ownStatusOf): ServiceStatus {
  if ('required' in subject) return compositeStatusOf(subject, view);
  const { element } = subject;
  if (!isDependent(element) || !takesPart(element, view.index)) return ownOf(subject, view);
  const { own, outages } = dependencyStatusIn(view);
  const status = own.get(element.id) ?? 'available';
  return outages.has(element.id) && !isOutage(status) ? 'unavailable' : status;
}

/** Like `statusOf`, and faster, but it may call a degraded subject available. */
export function roughStatusOf(subject: ReportSubject, view: ViewContext): ServiceStatus {
  return statusOf(subject, view, ownRoughStatusOf);
}

function takesPart(element: Dependent, index: DesignIndex): boolean {
  return (element.callsIds ?? []).length + tiersOf(element, index).length + directUsersOf(element, index).length > 0;
}

/** The status of each service regardless of its dependencies, and the outages that follow from those. */
export const dependencyStatusIn = memoize((view: ViewContext) => {
  const own = new Map(subjectsOf(view.paths).map((one) => [one.element.id, ownStatusOf(one, view)]));
  const outages = spreadOutages(
    view.index,
    (element) => {
      const status = own.get(element.id);
      return status === undefined ? worksByItself(element, view) : !isOutage(status);
    },
    separationTest(view),
  );
  return { own, outages };
});

/** The users and the tiers take on the status of what causes their outage. They are degraded while anything that they can rely on is impaired. */
function compositeStatusOf({ element }: CompositeSubject, view: ViewContext): ServiceStatus {
  const { own, outages } = dependencyStatusIn(view);
  if (!outages.has(element.id)) {
    const isImpaired = ({ id }: Dependent): boolean => outages.has(id) || own.get(id) === 'degraded';
    return [...withRequired(element, view.index)].some(isImpaired) ? 'degraded' : 'available';
  }
  let cause: Dependent = element;
  for (let at = outages.get(cause.id); at?.cause === 'dependency'; at = outages.get(cause.id)) cause = at.dependency;
  // The data of a tier is lost only if that of all its members is.
  const [first, ...others] = membersOf(cause, view.index).map(({ id }) => own.get(id));
  return first && isOutage(first) && others.every((status) => status === first) ? first : 'unavailable';
}

function ownStatusOf(subject: ServiceSubject | StorageSubject, view: ViewContext): ServiceStatus {
  const status = ownRoughStatusOf(subject, view);
  return status === 'available' && resilienceOfKinds.some((kind) => kind.isDegraded?.(subject, view))
    ? 'degraded'
    : status;
}

function ownRoughStatusOf(subject: ServiceSubject | StorageSubject, view: ViewContext): ServiceStatus {
  if (isCorrupted(subject.element, view)) return 'data-lost';
  if (isServedByStandby(subject.element, view)) return 'degraded';
  const data = worstOf(subject.storageIds.map(dataStatusIn(view)));
  if (runsTwice(subject, view)) return 'split-brain';
  if (data === 'split-brain' || data === 'data-lost') return data;
  if (view.simulation.effects['prevents-start'].has(subject.element.id)) return 'unavailable';
  const works = 'served' in subject ? subject.served.hostsIn(view).length > 0 : worksByItself(subject.element, view);
  return works ? data : 'unavailable';
}

function runsTwice(subject: ServiceSubject | StorageSubject, view: ViewContext): boolean {
  if (!('served' in subject)) return subject.storageIds.length > 0 && runsInSeveralPartitions(subject.element, view);
  const mounts = subject.stack.slice(1).flatMap(({ id }) => view.index.by(Mount, 'sourceId', id));
  return mounts.some((mount) => runsInSeveralPartitions(mount, view));
}

/** Describes the network partitions in a simulated state, and what each side of a split brain stands to lose. */
export function describePartitionImpact(view: ViewContext): readonly string[] {
  return resilienceOfKinds.flatMap((kind) => kind.describeDivision?.(view) ?? []);
}

const dataStatusIn = memoize((view: ViewContext) => createDataStatus(view, () => false));

/** Finds the state of the data on each storage element, if some storage is destroyed besides what the simulation has broken. */
export function createDataStatus(
  view: ViewContext,
  isDestroyed: (id: ElementId) => boolean,
): (id: ElementId) => DataStatus {
  const known = new Map<ElementId, DataStatus>();
  const dataStatusOf = (id: ElementId): DataStatus => {
    const storage = view.index.get(id);
    if (!storage || known.has(id)) return known.get(id) ?? 'available';
    // A provisional entry, which ends the recursion if storage depends on itself.
    known.set(id, 'available');
    let status: DataStatus | undefined = isDestroyed(id) ? 'data-lost' : undefined;
    for (const kind of resilienceOfKinds) status ??= kind.dataStatus?.(storage, view, dataStatusOf);
    known.set(id, (status ??= worstOf(view.paths.restsOn(id).map(dataStatusOf)) as DataStatus));
    return status;
  };
  return dataStatusOf;
}
