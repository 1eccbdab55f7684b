import { memoize } from '#core/lazy.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import type { SubjectRole } from '#core/resilience/report.ts';
import { isOutage, SERVICE_STATUSES, STATUS_LABELS, type ServiceStatus } from '#core/resilience/serviceStatus.ts';
import type { Analysis, GroupAnalysis } from '#engine/analysis.ts';
import { elementState, TAKEN_OVER } from '#engine/elementStates.ts';
import { nameOfSubject, reportSubjectsOf, roleOf, servedStorageOf } from '#engine/resilience/subjects.ts';
import { Mount } from '#kinds/common/index.ts';

/** The simulated state of a service, of a mount that no service uses, or of storage that clients use. */
export interface ServiceState {
  readonly id: ElementId;
  readonly name: string;
  readonly role: SubjectRole;
  readonly status: ServiceStatus;
  readonly label: string;
}

/** What is down in a scenario. */
export interface Outages {
  readonly services: readonly ServiceState[];
  /** The volumes, exports and LUNs that nothing serves. */
  readonly storageIds: readonly ElementId[];
}

/** The state of each service in these groups, worst first. The users come before all others, and tiers before their members. */
export function serviceStates(groups: readonly GroupAnalysis[]): ServiceState[] {
  const rank = ({ status }: ServiceState): number => SERVICE_STATUSES.indexOf(status);
  return groups
    .flatMap((group) => statesIn(group))
    .sort(
      (a, b) =>
        Number(b.role === 'users') - Number(a.role === 'users') ||
        rank(b) - rank(a) ||
        Number(a.role === 'member') - Number(b.role === 'member'),
    );
}

/** Simulates only the groups that the scenario affects. */
export const outagesOf = memoize(({ groups, events }: Analysis): Outages => {
  const affected = groups.filter(({ design }) =>
    events.some(({ elementId }) => Object.hasOwn(design.elements, elementId)),
  );
  return {
    services: serviceStates(affected).filter(({ status }) => isOutage(status)),
    storageIds: affected.flatMap((group) => unservedIn(group)),
  };
});

const statesIn = memoize((group: GroupAnalysis): readonly ServiceState[] =>
  reportSubjectsOf(group.paths).flatMap((subject) => {
    const { element, serverIds } = subject;
    // A mount without a standby serves only its own server, so nothing misses it once that server has failed.
    const isUnneeded = isA(Mount, element) && serverIds.length === 1 && group.simulation.failed.has(element.serverId);
    if (isUnneeded && subject.stack.some((storage) => servedStorageOf(storage, group.paths)?.access === 'network'))
      return [];
    const { status = 'available', outage } = elementState(element, group);
    return {
      id: element.id,
      name: nameOfSubject(subject, group.paths),
      role: roleOf(subject, group.paths),
      status,
      label: outage === TAKEN_OVER ? outage : STATUS_LABELS[status],
    };
  }),
);

const unservedIn = memoize((group: GroupAnalysis): readonly ElementId[] =>
  group.index.elements.flatMap((element) =>
    servedStorageOf(element, group.paths)?.hostsIn(group).length === 0 ? element.id : [],
  ),
);
