import { putElements } from '#core/edits/edit.ts';
import { memoize, memoizeFor } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import type { ImpliedDomain } from '#core/resilience/report.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import {
  Address,
  candidateServersOf,
  clientAddressesOn,
  FailureDomain,
  floatingAddressesOf,
  groupOf,
  isExternal,
  locationsOf,
  Mount,
  mountsOfService,
  Network,
  rawStorageOf,
  Server,
  Service,
  type Box,
  type Site,
} from '#kinds/common/index.ts';
import type { AssumedConnection } from '#kinds/contract/kindResilience.ts';
import { resilienceOfKinds } from '#kinds/resilience.ts';
import type { Analysis } from '../analysis.ts';
import { classOf } from './components.ts';

/** After all drawn elements. Element ids have no plus sign, so the ids of implied ones are free. */
const IMPLIED = { order: Number.MAX_SAFE_INTEGER, isImplied: true } as const;

const IMPLIED_SITE: Site = { ...IMPLIED, id: 'implied+site', type: 'site', name: 'implied site', scale: 'site' };

const NETWORKS = Object.fromEntries(
  (['client', 'replication', 'storage'] as const).map((purpose): [string, Network] => [
    purpose,
    { ...IMPLIED, id: `implied+${purpose}`, type: 'network', name: `implied ${purpose} network`, cidr: '', purpose },
  ]),
) as Readonly<Record<'client' | AssumedConnection['purpose'], Network>>;

/**
 * The analysis of a design together with what it leaves out and cannot work without: a site, storage that it only names, and the networks and links that its
 * servers and clients use. Otherwise these would never fail. The added elements are cached, so that an edit changes only its own group.
 */
export function withImplied({ index, startOf }: Analysis): Analysis {
  return startOf(designWithImplied(index));
}

export const designWithImplied = memoize((index: DesignIndex) => {
  const connections = index.elements.flatMap((element) =>
    resilienceOfKinds
      .flatMap((kind) => kind.assumedConnection?.(element, index) ?? [])
      .map((one) => ({ element, ...one })),
  );
  const unnamed = connections.filter(({ networkIds }) => networkIds.length === 0);
  const inner = connections.flatMap(({ serverIds, networkIds, purpose }) =>
    missingLinks(serverIds, networkIds.length > 0 ? networkIds : [NETWORKS[purpose].id], index),
  );
  const links = new Set([...inner, ...clientLinks(index, new Set(inner.map(({ serverId }) => serverId)))]);
  const used = new Set([
    ...[...links].map(({ networkId }) => networkId),
    ...unnamed.map(({ purpose }) => NETWORKS[purpose].id),
  ]);
  const connected = new Map(
    unnamed.map(({ element, purpose, fieldsFor }) => [
      element,
      patched(element, JSON.stringify(fieldsFor(NETWORKS[purpose].id))),
    ]),
  );
  const outermost = new Set(withoutSite(index).map((machine) => locationsOf(machine, index).at(-1) ?? machine));
  return putElements(index.design, [
    ...(outermost.size > 0 ? [IMPLIED_SITE] : []),
    ...Object.values(NETWORKS).filter(({ id }) => used.has(id)),
    ...connected.values(),
    ...[...outermost].map((one) => patched(connected.get(one) ?? one, JSON.stringify({ siteId: IMPLIED_SITE.id }))),
    ...links,
    ...index.all(Service).flatMap((service) => (usesUnknownStorage(service, index) ? withStorage(service) : [])),
  ]);
});

/** True for the implied site, and for the partitions at its border. */
export function isOfImpliedSite(componentId: string): boolean {
  return componentId.split(':').includes(IMPLIED_SITE.id);
}

/** What shares the implied site. */
export function describeImpliedSite(index: DesignIndex): readonly ImpliedDomain[] {
  const machines = withoutSite(index);
  const message = `One implied site is counted for ${formatNames(machines)}.`;
  const elementIds = machines.map(({ id }) => id);
  return machines.length === 0 ? [] : [{ id: IMPLIED_SITE.id, sort: 'site', elementIds, message }];
}

/**
 * Servers, arrays and filers. Switches are excluded, because a redundant pair without a location may span the sites. A guest also has the location of
 * its hypervisor.
 */
function withoutSite(index: DesignIndex): readonly ElementBase[] {
  const isStorageSystem = (element: ElementBase): boolean =>
    'siteId' in (index.catalog.get(element.type)?.fields ?? {}) &&
    ['array', 'controller'].includes(classOf(element, index) ?? '');
  const hasSite = (machine: ElementBase & { readonly domainIds?: readonly ElementId[] }): boolean => {
    const domains = (machine.domainIds ?? []).flatMap((id) => index.find(FailureDomain, id) ?? []);
    return [machine, ...domains.filter(({ sort }) => sort === 'hypervisor')].some((one) =>
      locationsOf(one, index).some(({ scale }) => scale === 'site'),
    );
  };
  return index.elements.filter((element) => (isA(Server, element) || isStorageSystem(element)) && !hasSite(element));
}

/**
 * A server needs a link to the network of each virtual IP address that it can hold, and otherwise to some network of its clients. The sole address
 * of a server counts as that only if it gets no other link.
 */
function clientLinks(index: DesignIndex, withOtherLinks: ReadonlySet<ElementId>): readonly Address[] {
  const clientNetworks = index.all(Network).filter(({ purpose }) => purpose === 'client');
  const isReachable = (serverId: ElementId, service: Service): boolean =>
    clientAddressesOn(serverId, service, index).some(
      ({ networkId }) => !withOtherLinks.has(serverId) || clientNetworks.some(({ id }) => id === networkId),
    );
  return [...index.all(Service), ...index.all(Mount)].flatMap((element) => {
    const [group, serverIds] = [groupOf(element.id, index), candidateServersOf(element)];
    const networkIds = (group ? floatingAddressesOf(group, index) : []).map(({ networkId }) => networkId);
    if (networkIds.length > 0 || isA(Mount, element)) return missingLinks(serverIds, networkIds, index);
    const { id } = clientNetworks[0] ?? NETWORKS.client;
    return missingLinks(
      serverIds.filter((one) => !isReachable(one, element)),
      [id],
      index,
    );
  });
}

function missingLinks(
  serverIds: readonly ElementId[],
  networkIds: readonly ElementId[],
  index: DesignIndex,
): readonly Address[] {
  return serverIds.flatMap((serverId) => {
    const [server, own] = [index.get(serverId), index.by(Address, 'serverId', serverId)];
    const missing = networkIds.filter((id) => !own.some(({ networkId }) => networkId === id));
    return server ? missing.map((id) => linkOf(server, id)) : [];
  });
}

function usesUnknownStorage(service: Service, index: DesignIndex): boolean {
  const mounts = mountsOfService(service, service.serverId, index);
  return mounts.some(isExternal) || (service.role === 'guest' && mounts.length + rawStorageOf(service).length === 0);
}

/** The service, dependent on a box that stands for its storage. */
const withStorage = memoize((service: Service): readonly [Service, Box] => {
  const id = `implied+${service.id}`;
  return [
    { ...service, callsIds: [...(service.callsIds ?? []), id] },
    { ...IMPLIED, id, type: 'box', name: `implied storage of ${service.name}`, icon: 'storage' },
  ];
});

/** The fields are JSON, so that they can be the key of the cache. */
const patched = memoizeFor((element: ElementBase, fields: string): ElementBase => ({
  ...element,
  ...(JSON.parse(fields) as object),
}));

const linkOf = memoizeFor(({ id }: ElementBase, networkId: ElementId): Address => ({
  ...IMPLIED,
  id: `implied+${id}+${networkId}`,
  type: 'address',
  name: 'implied link',
  serverId: id,
  networkId,
  ip: '',
}));
