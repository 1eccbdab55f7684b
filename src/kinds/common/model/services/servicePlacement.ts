import type { ElementId } from '#core/model/element.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { Relation } from '#core/resources/managedResource.ts';
import { dataMountOf, isFloating } from '../storage/dataMount.ts';
import { Service } from '../elements/index.ts';
import { rawStorageOf } from '../storage/rawVolumes.ts';

const FIELDS = { with: 'runsWithIds', apart: 'apartFromIds', after: 'startAfterIds' } as const;
const TYPES = ['with', 'apart', 'after'] as const;

export interface ServiceRelation {
  readonly type: Relation['type'];
  readonly other: Service;
}

/** The placement constraints that a service specifies. */
export function relationsOf(service: Service, index: DesignIndex): readonly ServiceRelation[] {
  return TYPES.flatMap((type) =>
    [...new Set(service[FIELDS[type]])].flatMap((id) => {
      const other = index.find(Service, id);
      return other && other !== service ? [{ type, other }] : [];
    }),
  );
}

/** True if the service is at either end of a constraint of one of these types. */
export function isConstrained(
  service: Service,
  index: DesignIndex,
  types: readonly Relation['type'][] = TYPES,
): boolean {
  return types.some(
    (type) =>
      (service[FIELDS[type]]?.length ?? 0) > 0 ||
      index.referrers(service.id).some(({ path }) => path[0] === FIELDS[type]),
  );
}

/** True if the service runs on all its servers at once. Never true if its data fails over or is on raw volumes. */
export function isCloned(service: Service, index: DesignIndex): boolean {
  if (service.runsOn !== 'all' || rawStorageOf(service).length > 0) return false;
  const mount = dataMountOf(service, service.serverId, index);
  return mount === undefined || !isFloating(mount);
}

/** Sorts each service after the services that must start before it, and otherwise keeps the given order. */
export function inStartOrder(services: readonly Service[]): readonly Service[] {
  const visited = new Set<Service>();
  const visit = (service: Service): readonly Service[] => {
    if (visited.has(service)) return [];
    visited.add(service);
    const { startAfterIds } = service;
    const earlier = startAfterIds ? services.filter(({ id }) => startAfterIds.includes(id)) : [];
    return [...earlier.flatMap(visit), service];
  };
  return services.flatMap(visit);
}

/** The constraints as short labels for a diagram. */
export function placementLabels(
  service: Service,
  index: DesignIndex,
  mayName: (id: ElementId) => boolean,
): readonly string[] {
  const words = { with: 'with', apart: 'apart from', after: 'after' };
  return relationsOf(service, index).flatMap(({ type, other }) =>
    mayName(other.id) ? `${words[type]} ${other.name}` : [],
  );
}
