import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { formatName, joinNames } from '#core/rules/formatNames.ts';
import type { EventDescription, Reaction, SimulationBehavior, SimulationContext } from '#core/simulation/behavior.ts';
import { Standby, Subnet, Address, Disk, FailureDomain, Network, Service, Site } from '../model/elements/index.ts';
import { sharersOfLink } from '../model/links/links.ts';
import { cabledSwitches, switchesOf } from '../model/links/switchesOf.ts';
import { currentHost } from './currentHost.ts';
import { describeReachability } from './describeReachability.ts';
import { hasStorage } from './standby.ts';
import { stoppedByTakeover } from '../model/services/standbys.ts';
import { describeOtherFailovers, type LoggedHosts } from './placeByOtherSoftware.ts';

/**
 * The simulation behavior of this kind. A failed location or failure domain takes down what it contains or what depends on it.
 * Clients lose a service whose address is in a failed network or whose storage is lost.
 */
export const simulation: SimulationBehavior = {
  dependsOn: ({ id }, shared) =>
    shared.all(Subnet).length + shared.all(Standby).length === 0
      ? []
      : [
          ...shared.by(Subnet, 'networkId', id),
          ...shared.by(Standby, 'productionId', id),
          ...shared.by(Standby, 'standbyId', id),
        ].map((one) => one.id),
  spread: (element, index, failed) => {
    if (isA(Standby, element)) return stoppedByTakeover(element, index);
    if (isA(Site, element)) return insideOf(element, index).map(({ id }) => id);
    if (isA(Disk, element)) return isLastSystemDisk(element, index, failed) ? [element.serverId] : [];
    if (isA(Address, element)) return sharersOfLink(element, index).map(({ id }) => id);
    if (!isA(FailureDomain, element)) return [];
    return [...dependentsOf(element, index, failed), ...disconnectedLinks(element, index, failed)];
  },
  conclude: (before, context) => {
    const known = (before as Known | undefined) ?? { closed: [], waiting: [], hosts: {} };
    const [reach, waiting] = [describeReachability(known.closed, context), describeStorage(known.waiting, context)];
    const moves = describeOtherFailovers(known.hosts, context);
    return {
      facts: { closed: reach.facts, waiting: waiting.facts, hosts: moves.facts },
      steps: [...moves.steps, ...waiting.steps, ...reach.steps],
    };
  },
};

/** What was last logged: the broken client routes, the services that are waiting for storage, and where other software runs its services. */
interface Known {
  readonly closed: readonly string[];
  readonly waiting: readonly ElementId[];
  readonly hosts: LoggedHosts;
}

/** Several OS disks are assumed to be mirrored, so a server fails only when its last OS disk fails. */
function isLastSystemDisk({ purpose, serverId }: Disk, index: DesignIndex, failed: ReadonlySet<ElementId>): boolean {
  return (
    purpose === 'os' &&
    index.by(Disk, 'serverId', serverId).every((disk) => disk.purpose !== 'os' || failed.has(disk.id))
  );
}

/** The elements of any kind in the location. */
function insideOf(site: Site, index: DesignIndex): readonly ElementBase[] {
  return index.referrers(site.id).flatMap(({ path, element }) => (path[0] === 'siteId' ? [element] : []));
}

/** The elements of any kind that depend on the failure domain and have no working alternative of the same type. */
function dependentsOf(part: FailureDomain, index: DesignIndex, failed: ReadonlySet<ElementId>): ElementId[] {
  return index
    .referrers(part.id)
    .filter(({ path }) => path[0] === 'domainIds')
    .map(({ element }) => element as ElementBase & { readonly domainIds: readonly ElementId[] })
    .filter(({ domainIds }) =>
      domainIds.every((id) => index.find(FailureDomain, id)?.sort !== part.sort || failed.has(id)),
    )
    .map(({ id }) => id);
}

/** The links whose last cable ends in a failed switch. A network with one switch fails as a whole instead. */
function disconnectedLinks(part: FailureDomain, index: DesignIndex, failed: ReadonlySet<ElementId>): ElementId[] {
  if (part.sort !== 'switch') return [];
  const areDown = (switches: readonly FailureDomain[]): boolean => switches.every(({ id }) => failed.has(id));
  const networks = index.by(Network, 'domainIds', part.id).filter((one) => switchesOf(one, index).length > 1);
  return [
    ...index.by(Address, 'domainIds', part.id),
    ...networks.flatMap(({ id }) => index.by(Address, 'networkId', id)),
  ]
    .filter((link) => {
      const switches = cabledSwitches(link, index);
      return switches.includes(part) && areDown(switches);
    })
    .map(({ id }) => id);
}

/** Logs the services that have lost or regained their storage. The saved state is the ids of the services still waiting. */
function describeStorage(before: readonly ElementId[], context: SimulationContext): Reaction {
  const { index, event } = context;
  const services = index.all(Service).map((service) => ({ service, ...currentHost(service, context) }));
  const waiting = services.filter(({ service, serverId, runs }) => runs && !hasStorage(service, serverId, context));
  const fresh = waiting.filter(({ service }) => !before.includes(service.id));
  const again = services
    .filter(({ service, runs }) => runs && before.includes(service.id))
    .filter((one) => !waiting.includes(one));
  const logChanges = (
    some: typeof services,
    say: (names: string, isOne: boolean, server: string) => Omit<EventDescription, 'elementIds'>,
  ): EventDescription[] =>
    [...groupBy(some, ({ serverId }) => serverId)].map(([serverId, alike]) => ({
      elementIds: [...alike.map(({ service }) => service.id), serverId],
      ...say(joinNames(alike.map(({ service }) => service.name)), alike.length === 1, formatName(index, serverId)),
    }));
  return {
    facts: waiting.map(({ service }) => service.id),
    // Storage that is missing from the start is left to the rules to report.
    steps:
      event === undefined
        ? []
        : [
            ...logChanges(fresh, (names, isOne, server) => ({
              text: `${names} ${isOne ? 'has lost access to its' : 'have lost access to their'} storage on ${server}.`,
              why: '',
              mood: 'bad',
            })),
            ...logChanges(again, (names, isOne, server) => ({
              text: `${names} can access ${isOne ? 'its' : 'their'} storage on ${server} again.`,
              why: '',
              mood: 'good',
            })),
          ],
  };
}
