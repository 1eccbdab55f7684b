import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import type { Isolation } from '#core/model/simulationState.ts';
import { Network, Address, Subnet, Server, Site } from '../elements/index.ts';
import { locationsOf } from './failureDomains.ts';
import { linksBetween } from './subnets.ts';

/** The id of an external client that never fails and is in every network. No element has this id. */
export const ANY_CLIENT = '(any client)';

interface Partitioned {
  readonly index: DesignIndex;
  readonly failed?: ReadonlySet<ElementId>;
  readonly isolations?: readonly Isolation[];
}

/**
 * True if a network partition or a failed routed link separates two servers, devices or locations. Every kind of connection depends on this.
 * Without a network, they use the client networks that both are in, or else any.
 */
export function isSeparated(
  { index, failed, isolations = [] }: Partitioned,
  a: ElementId,
  b: ElementId,
  networkId?: ElementId,
): boolean {
  if (failed && index.all(Subnet).some(({ id }) => failed.has(id))) {
    const networksOf = (id: ElementId): ElementId[] => index.by(Address, 'serverId', id).map((one) => one.networkId);
    const shared = networkId === undefined ? networksOf(a).filter((id) => networksOf(b).includes(id)) : [networkId];
    const isCut = (id: ElementId): boolean => linksBetween([a, b], id, index).some((link) => failed.has(link.id));
    const forClients = shared.filter((id) => index.find(Network, id)?.purpose === 'client');
    if (shared.length > 0 && (forClients.length > 0 ? forClients : shared).every(isCut)) return true;
  }
  return isolations.some(({ elementId, fromId }) => {
    const [hasA, hasB] = [isWithin(a, elementId, index), isWithin(b, elementId, index)];
    return hasA !== hasB && (fromId === undefined || isWithin(hasA ? b : a, fromId, index));
  });
}

/** True if the element is the container or is located in it. */
export function isWithin(id: ElementId, containerId: ElementId, index: DesignIndex): boolean {
  const element = index.get(id);
  return (
    id === containerId || (element !== undefined && locationsOf(element, index).some((one) => one.id === containerId))
  );
}

export function canBeIsolated(element: ElementBase | undefined): boolean {
  return isA(Server, element) || isA(Site, element);
}

/** True if a network partition can separate two servers or locations, because neither contains the other. */
export function areDisjoint(a: ElementId, b: ElementId, index: DesignIndex): boolean {
  return !isWithin(a, b, index) && !isWithin(b, a, index);
}
