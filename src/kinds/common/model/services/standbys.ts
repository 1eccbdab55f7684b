import type { DesignIndex } from '#core/model/designIndex.ts';
import type { StandbyPair } from '#kinds/contract/standbyPair.ts';
import { Filesystem, Mount, Service, Site, Standby } from '../elements/index.ts';
import type { ElementId, ElementBase } from '#core/model/element.ts';
import { isA } from '#core/model/element.ts';
import { isWithin } from '../servers/isSeparated.ts';
import { dataMountOf, candidateServersOf } from '../storage/dataMount.ts';
import { containerMembers } from '#core/model/containerMembers.ts';
import { rawStorageOf } from '../storage/rawVolumes.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { takeoverFields } from '../elements/standby.ts';

/** The standby links. One whose other end is outside the index is left out. */
export function standbyPairs(index: DesignIndex): readonly StandbyPair[] {
  return index.all(Standby).flatMap((element) => {
    const [production, standby] = [index.get(element.productionId), index.get(element.standbyId)];
    return production && standby ? { element, production, standby, partIds: [], isConfigured: false } : [];
  });
}

/** The servers and devices that a location or cluster consists of, or that hold a volume or run a service. */
export function machinesOf(element: ElementBase | undefined, index: DesignIndex): readonly ElementId[] {
  for (const one of element ? ancestorsOf(index, element.id) : []) {
    const ids = ownMachinesOf(one, index);
    if (ids.length > 0 || isA(Site, one)) return ids;
  }
  return [];
}

function ownMachinesOf(element: ElementBase, index: DesignIndex): readonly ElementId[] {
  const isMachine = (one: ElementBase): boolean => {
    const type = index.catalog.get(one.type);
    return type !== undefined && !type.isShared && type.parents.includes('siteId');
  };
  if (isA(Site, element))
    return index.elements.flatMap((one) => (isMachine(one) && isWithin(one.id, element.id, index) ? one.id : []));
  if (isMachine(element)) return [element.id];
  if (isA(Service, element) || isA(Mount, element)) return candidateServersOf(element);
  const ids =
    containerMembers(index).get(element.id) ??
    [element, ...index.children(element.id).filter((child) => !isStandbyPart(child, index))].flatMap((one) =>
      'serverId' in one ? String(one.serverId) : [],
    );
  return [...new Set(ids)];
}

/** True for a location, cluster or machine. A link between such ends covers all that runs in them. */
export function isWholeEnd(end: ElementBase, index: DesignIndex): boolean {
  return index.catalog.get(end.type)?.boxOf(end)?.form === 'container';
}

/** True if a service, mount or box is an end of a standby link, runs only in it, or has its data on it. */
export function belongsToEnd(element: ElementBase, end: ElementBase, index: DesignIndex): boolean {
  const mount = isA(Service, element) ? dataMountOf(element, element.serverId, index) : index.find(Mount, element.id);
  const storageIds = [
    index.find(Filesystem, mount?.sourceId)?.backingId ?? mount?.sourceId ?? [],
    isA(Service, element) ? rawStorageOf(element) : [],
  ].flat();
  if (element === end || (!isA(Site, end) && storageIds.some((id) => ancestorsOf(index, id).includes(end))))
    return true;
  const [own, all] = [machinesOf(element, index), isWholeEnd(end, index) ? machinesOf(end, index) : []];
  return own.length > 0 && own.every((id) => all.includes(id));
}

/** What the operator makes sure is off. */
export function stoppedByTakeover({ productionId }: Standby, index: DesignIndex): readonly ElementId[] {
  const production = index.get(productionId);
  return index.catalog.get(production?.type ?? '')?.canFail ? [productionId] : machinesOf(production, index);
}

/** True if a standby has taken over the work of the element. */
export function isServedByStandby(
  element: ElementBase,
  { index, simulation: { failed } }: Pick<ViewContext, 'index' | 'simulation'>,
): boolean {
  return index.all(Standby).some(({ id, productionId, standbyId }) => {
    const production = failed.has(id) && !failed.has(standbyId) ? index.get(productionId) : undefined;
    if (!production || !belongsToEnd(element, production, index)) return false;
    // With a mirror of its storage alone, a service still needs a server.
    const own = machinesOf(element, index);
    return own.some((one) => !failed.has(one) || machinesOf(production, index).includes(one));
  });
}

/** The finding because of which a takeover loses an unknown amount of data, whatever the lag. It also makes the RPO unknown. */
export function riskOfTakeover(
  element: ElementBase,
  production: ElementBase,
  { index, simulation }: Pick<ViewContext, 'index' | 'simulation'>,
): string | undefined {
  const risks = simulation.effects['risks-data'];
  const isAtRisk = (id: ElementId): boolean => {
    const user = index.find(Service, id) ?? index.find(Mount, id);
    return user !== undefined && belongsToEnd(user, production, index);
  };
  return risks.get(element.id) ?? [...risks].find(([id]) => isAtRisk(id))?.[1];
}

/** "lag 5 s", "takeover 30 min". */
export function takeoverLabels({ lagSeconds, takeoverMinutes }: StandbyPair['element']): string[] {
  return [
    ...(lagSeconds === undefined ? [] : [`lag ${lagSeconds} s`]),
    ...(takeoverMinutes === undefined ? [] : [`takeover ${takeoverMinutes} min`]),
  ];
}

/** The remote copy of a resource is not among the machines that it stands by for. */
function isStandbyPart({ type }: ElementBase, { catalog }: DesignIndex): boolean {
  return catalog.get(type)?.fields['lagSeconds'] === takeoverFields.lagSeconds;
}

/** The detail in the row of a disk by which the DOT import tells a recovery server from a failover peer. */
export const REMOTE_COPY = 'remote copy';
