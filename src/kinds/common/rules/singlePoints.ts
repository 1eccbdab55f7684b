import { memoize, once } from '#core/lazy.ts';
import { SEPARATION } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import type { GroupState, RuleContext, Violation } from '#core/rules/rule.ts';
import { memoizeSteps, type Steps } from '#core/steps.ts';
import { lossCause, noClusterCause } from '../model/servers/causes.ts';
import { candidateServersOf } from '../model/storage/dataMount.ts';
import {
  isEntryPoint,
  membersOf,
  neededMembers,
  withRequired,
  type Dependent,
} from '../model/services/dependencies.ts';
import {
  Subnet,
  Address,
  Box,
  Disk,
  FailureDomain,
  Network,
  Server,
  Site,
  Tier,
  Mount,
  Service,
} from '../model/elements/index.ts';
import { isBonded } from '../model/links/links.ts';
import { switchesOf } from '../model/links/switchesOf.ts';
import { isAvailable, runsInSeveralPartitions, subjectsOf, type ServiceSubject } from '../simulation/availability.ts';
import { failedWith } from '../simulation/failedWith.ts';

/** The maximum number of elements in a group that is checked. Simulating every failure of a larger one after each edit would delay findings. */
export const MAX_ELEMENTS = 200;

/** The rules that explain why an element is a single point of failure. */
export const SPECIFIC_RULES: readonly string[] = [
  'cluster/fence-device-shares-power',
  'cluster/members-share-fate',
  'cluster/quorum-device-shares-fate',
  'cluster/rings-share-fate',
  'cluster/single-ring',
  'common/storage-shares-fate',
  'drbd/paths-share-a-fate',
  'drbd/replicas-on-one-server',
  'drbd/replicas-share-a-failure-domain',
  'gluster/set-on-one-server',
  'gluster/set-shares-a-failure-domain',
  'nas/single-head',
  'san/paths-share-component',
  'san/single-switch',
];

/** True if the design explicitly states the dependency, rather than leaving the element's redundancy unspecified. */
export function isStatedDependency(element: ElementBase): boolean {
  return isA(Server, element) || isA(Site, element) || isA(FailureDomain, element);
}

/** The finding for an element whose failure takes redundant services down. */
export function reportSinglePoint(element: ElementBase, context: RuleContext): readonly Violation[] {
  const { groups, index } = context;
  const outages = outagesOf(element.id, groups);
  if (outages.length === 0) return [];
  const services = outages.map(({ service }) => service);
  const cause = describeCause(element, index);
  const partnerIds = outages.flatMap(({ service, serverIds }) =>
    isA(Service, service) || isA(Mount, service) ? serverIds : [],
  );
  const lacksCluster = partnerIds.includes(element.id) && !managerOn(element.id, context.managers);
  return [
    {
      message: `A failure of ${cause} takes down ${formatNames(services)}.`,
      related: services.map(({ id }) => id).sort(),
      cause: lacksCluster ? noClusterCause(partnerIds) : lossCause(element),
    },
  ];
}

/** The findings for a failure domain that takes down both one of a service's servers and storage that the service needs. */
export function reportSharedFailureDomain(domain: ElementBase, { groups, index }: RuleContext): readonly Violation[] {
  const outages = outagesOf(domain.id, groups);
  if (outages.length === 0) return [];
  const fallen = failedWith(domain.id, index);
  const hit = outages.filter(({ serverIds }) => serverIds.some((id) => fallen.has(id)));
  return [...fallen].flatMap((id) => {
    const system = index.get(id);
    if (!system || isStatedDependency(system) || !('siteId' in (index.catalog.get(system.type)?.fields ?? {})))
      return [];
    const lost = hit.filter(({ service }) => outagesOf(id, groups).some((outage) => outage.service === service));
    if (lost.length === 0) return [];
    const services = lost.map(({ service }) => service);
    const servers = [...new Set(lost.flatMap(({ serverIds }) => serverIds))].filter((one) => fallen.has(one));
    const names = formatNames(servers.map((one) => index.get(one)));
    return {
      message: `If ${domain.name} fails, ${system.name} goes down together with ${names}, so no server has storage for ${formatNames(services)}.`,
      related: services.map((service) => service.id).sort(),
      cause: lossCause(domain),
    };
  });
}

function describeCause(element: ElementBase, index: DesignIndex): string {
  if (isA(Network, element)) return `the network ${element.name}`;
  return isA(Address, element)
    ? `the link of ${formatName(index, element.serverId)} to ${formatName(index, element.networkId)}`
    : element.name;
}

interface Outage {
  readonly service: ElementBase;
  /** The servers that can run the service. */
  readonly serverIds: readonly ElementId[];
}

/** A failure that a group is checked for. It is simulated on first use. */
interface Failure {
  readonly causeId: ElementId;
  readonly outages: () => readonly Outage[];
}

function outagesOf(causeId: ElementId, groups: readonly GroupState[]): readonly Outage[] {
  return (failuresByCause(groups).get(causeId) ?? []).flatMap(({ outages }) => outages());
}

const failuresByCause = memoize((groups: readonly GroupState[]) =>
  groupBy(
    groups.flatMap((group) => failuresIn(group)),
    ({ causeId }) => causeId,
  ),
);

/** Simulates the failures of a group in advance, one per step. */
export const simulateFailures = memoizeSteps(function* (group: GroupState): Steps<GroupState> {
  for (const { outages } of failuresIn(group)) {
    yield;
    outages();
  }
  return group;
});

/** The failure of each server, network, location and device in a group. */
const failuresIn = memoize((group: GroupState): readonly Failure[] => {
  const { index, paths } = group;
  if (index.elements.length > MAX_ELEMENTS) return [];
  // Skip services that are down or in a split brain from the start, or every element would be reported for them.
  const subjects = [...subjectsOf(paths).filter(isRedundant), ...redundantTiers(index), ...entryPoints(index)].filter(
    ({ element }) => !isDown(element, group),
  );
  if (subjects.length === 0) return [];
  const simulate = (causeId: ElementId): readonly Outage[] => {
    const after = group.probe(causeId, 0);
    return subjects
      // A service without a standby server is not expected to survive the failure of its server.
      .filter(({ serverIds }) => serverIds.length > 1 || !serverIds.some((id) => after.simulation.failed.has(id)))
      .filter(({ element }) => isDown(element, after))
      .map(({ element, serverIds }) => ({ service: element, serverIds }));
  };
  return index.elements
    .filter((element) => isExamined(element, index))
    .map(({ id }) => ({ causeId: id, outages: once(() => simulate(id)) }));
});

export function isDown(element: Dependent | Mount, state: GroupState): boolean {
  return (
    !isAvailable(element, state) ||
    ((isA(Service, element) || isA(Mount, element)) && runsInSeveralPartitions(element, state))
  );
}

function isRedundant({ serverIds, stack }: ServiceSubject): boolean {
  return serverIds.length > 1 || stack.filter((storage) => isA(Disk, storage)).length > 1;
}

/** The tiers that can lose a server. */
export function redundantTiers(
  index: DesignIndex,
): { readonly element: Tier; readonly serverIds: readonly ElementId[] }[] {
  return index.all(Tier).flatMap((element) => {
    const serverIds = [...new Set(membersOf(element, index).flatMap((one) => (isA(Box, one) ? [] : one.serverId)))];
    return serverIds.length > neededMembers(element) ? { element, serverIds } : [];
  });
}

/** The users, with the servers behind them. */
function entryPoints(index: DesignIndex): { readonly element: Box; readonly serverIds: readonly ElementId[] }[] {
  return index
    .all(Box)
    .filter((box) => isEntryPoint(box, index))
    .map((element) => {
      const services = [...withRequired(element, index)].filter((one) => isA(Service, one));
      return { element, serverIds: [...new Set(services.flatMap(candidateServersOf))] };
    });
}

function isExamined(element: ElementBase, index: DesignIndex): boolean {
  // A box may stand for something redundant. The resilience report names it.
  if (isA(Box, element)) return false;
  // The design need not survive the loss of a location larger than its failure domain level.
  const scales = Object.keys(SEPARATION);
  if (isA(Site, element)) return scales.indexOf(element.scale) <= scales.indexOf(index.design.separation);
  if (isA(Subnet, element)) return true;
  if (isA(Network, element)) return switchesOf(element, index).length === 0;
  // common/link-not-monitored covers the links to clients.
  if (isA(Address, element))
    return !isBonded(element, index) && index.find(Network, element.networkId)?.purpose === 'storage';
  const type = index.catalog.get(element.type);
  return type?.canFail === true && (isStatedDependency(element) || Object.hasOwn(type.fields, 'siteId'));
}
