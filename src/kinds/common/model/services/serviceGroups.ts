import { memoize } from '#core/lazy.ts';
import { bySiblingOrder, type DesignIndex } from '#core/model/designIndex.ts';
import { createDisjointSets } from '#core/model/disjointSets.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { identify, type Identified } from '#core/model/identifiers.ts';
import { slugOf } from '#core/model/slug.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import type { Need } from '#core/storage/offer.ts';
import {
  candidateServersOf,
  createMountFinder,
  dataMountOf,
  isClusterMount,
  isFloating,
  mountsOfService,
} from '../storage/dataMount.ts';
import { Mount, Service } from '../elements/index.ts';
import { pacemakerIdSuffix } from './managedIds.ts';
import { rawStorageOf, rawUsersOf } from '../storage/rawVolumes.ts';
import { inStartOrder, isCloned, isConstrained } from './servicePlacement.ts';
import { presetOf } from '../presets/servicePresets.ts';
import { uniqueNames } from '../values/uniqueNames.ts';
import { movingGroupUnder, volumeGroupUse } from '../storage/volumeGroups.ts';
import { isStateless, workloadOf } from '../presets/workload.ts';
import { configuredServices, isConfigured } from './configuredServices.ts';

/** Mounts and services that move together: one Pacemaker group. */
export interface ServiceGroup extends Identified {
  /** The stem of the Pacemaker ids of the group and its members: "kolab" for "g_kolab". */
  readonly name: string;
  readonly serverIds: readonly ElementId[];
  /** The failover mounts, outer ones first. */
  readonly mounts: readonly Mount[];
  /** In the order in which they start. A cloned service is alone in its group, which then holds only its addresses. */
  readonly services: readonly Service[];
}

/** One path of a cluster filesystem, mounted on several servers: one cloned Filesystem resource. */
export interface ClusterMounts extends Identified {
  readonly mounts: readonly [Mount, ...Mount[]];
}

/** Everything that the cluster manager mounts and starts, sorted into groups and clones. */
export interface Grouping {
  readonly groups: readonly ServiceGroup[];
  readonly clones: readonly ClusterMounts[];
  /** One group for each service that other software fails over. The cluster manager does not get these. */
  readonly unmanaged: readonly ServiceGroup[];
}

/** Arranges mounts and services into groups and clones. Cached per design index. */
export const groupServices = memoize(makeGrouping);

/** The group that a mount or service fails over with. Undefined if it does not fail over. */
export function groupOf(elementId: ElementId, index: DesignIndex): ServiceGroup | undefined {
  return groupsByMember(index).get(elementId);
}

/** The servers on which a service can come to run. It follows its data mount, even to a server that is not among its own standbys. */
export function possibleServersOf(service: Service, index: DesignIndex): readonly ElementId[] {
  return [...new Set([...candidateServersOf(service), ...(groupOf(service.id, index)?.serverIds ?? [])])];
}

const groupsByMember = memoize(
  (index: DesignIndex): ReadonlyMap<ElementId, ServiceGroup> =>
    new Map(
      [...groupServices(index).groups, ...groupServices(index).unmanaged]
        .toReversed()
        .flatMap((group) => [...group.mounts, ...group.services].map(({ id }) => [id, group] as const)),
    ),
);

/** The Pacemaker id of a managed service. */
export function serviceResourceId(service: Service, index: DesignIndex): string | undefined {
  return serviceIds(index).get(service.id)?.id;
}

/** The Pacemaker ids of the managed services. */
export const serviceIds = memoize((index: DesignIndex): ReadonlyMap<ElementId, Identified> => {
  const unique = uniqueNames();
  const services = groupServices(index).groups.flatMap((group) => group.services);
  return new Map(
    services.map((service) => [
      service.id,
      identify(index, [service], `resource:${service.role}`, unique(`p_${serviceIdPart(service)}`)),
    ]),
  );
});

/** The dependency of a group's addresses on its service, if the service is a clone and so not a group member. */
export function clonedServiceNeeds({ services }: ServiceGroup, index: DesignIndex): readonly Need[] {
  return services
    .filter((service) => isCloned(service, index))
    .flatMap((service) => serviceResourceId(service, index) ?? [])
    .map((managedId) => ({ managedId, action: 'start' }));
}

/** A path or name as a part of a Pacemaker id: its last segment, with only letters, digits, `_`, `.` and `-`. */
export function idPart(text: string): string {
  const last = text.split('/').filter(Boolean).at(-1) ?? '';
  return pacemakerIdSuffix(last.replace(/[^A-Za-z0-9_.-]/g, '_')) || 'data';
}

function makeGrouping(index: DesignIndex): Grouping {
  const unique = uniqueNames();
  const clones = groupClones(index).map((mounts) => ({
    ...identify(index, mounts, 'resource', `p_fs_${unique(idPart(mounts[0].path))}`),
    mounts,
  }));
  const floating = floatingFamilies(index).map((mounts) => groupAround(mounts, unique(idPart(mounts[0].path)), index));
  const placed = new Set(floating.flatMap((group) => group.services.map((service) => service.id)));
  const resting = configuredServices(index).filter((service) => !placed.has(service.id) && isManaged(service, index));
  const families = [...groupBy(resting, (service) => restingKey(service, index)).values()];
  const onData = groupBy(families, ([first]) => dataOf(first, index));
  const shared = families.map(([first, ...rest]) => {
    const isAlone = onData.get(dataOf(first, index))?.length === 1;
    const name = unique(restingName(first, isAlone, index));
    return {
      ...identify(index, [first, ...rest], 'group', `g_${name}`),
      name,
      serverIds: candidateServersOf(first),
      mounts: [],
      services: inStartOrder([first, ...rest]),
    };
  });
  const unmanaged = index
    .all(Service)
    .filter((service) => !isConfigured(service))
    .map((service) => {
      const name = unique(serviceIdPart(service));
      const id = identify(index, [service], 'group', `g_${name}`);
      return { ...id, name, serverIds: candidateServersOf(service), mounts: [], services: [service] };
    });
  return { groups: [...floating, ...shared], clones, unmanaged };
}

function groupAround(mounts: readonly [Mount, ...Mount[]], name: string, index: DesignIndex): ServiceGroup {
  const placed = new Set(mounts.flatMap((mount) => servicesOn(index).get(mount.id) ?? []));
  for (const storageId of new Set(mounts.flatMap((mount) => movingGroupUnder(mount, index) ?? []))) {
    for (const service of rawUsersOf(index, storageId)) {
      const isAlike = candidateServersOf(service).join(' ') === candidateServersOf(mounts[0]).join(' ');
      const data = dataMountOf(service, service.serverId, index);
      if (isAlike && movingGroupUnder(service, index) === storageId && !(data && isFloating(data))) placed.add(service);
    }
  }
  const services = inStartOrder([...placed].filter(isConfigured).sort(bySiblingOrder));
  return {
    ...identify(index, [...mounts, ...services], 'group', `g_${name}`),
    name,
    serverIds: candidateServersOf(mounts[0]),
    mounts,
    services,
  };
}

/** Services by the failover mount that they follow: that of their data, or else that of their log. */
const servicesOn = elementsByKey(Service, (service, index) => {
  const mount = mountsOfService(service, service.serverId, index).find(isFloating);
  return mount ? [mount.id] : [];
});

function groupClones(index: DesignIndex): readonly (readonly [Mount, ...Mount[]])[] {
  const mounts = index.all(Mount).filter((mount) => !isFloating(mount) && isClusterMount(mount, index));
  return [...groupBy(mounts, (mount) => `${mount.sourceId} ${mount.path}`).values()];
}

/** Groups the failover mounts that have the same servers and are nested, share a volume group or serve one service. Outer mounts come first. */
function floatingFamilies(index: DesignIndex): readonly (readonly [Mount, ...Mount[]])[] {
  const mounts = index.all(Mount).filter(isFloating);
  const pairs = index
    .all(Service)
    .map((service) => mountsOfService(service, service.serverId, index))
    .filter(({ length }) => length > 1);
  return [...groupBy(mounts, (mount) => candidateServersOf(mount).join(' ')).values()]
    .flatMap((together) => {
      const sets = createDisjointSets();
      const outermostAround = createMountFinder(together.toSorted(byPathLength));
      for (const mount of together) {
        const outer = outermostAround(mount.path) ?? mount;
        sets.join(outer.path.length < mount.path.length ? outer.id : mount.id, mount.id);
        sets.join(movingGroupUnder(mount, index) ?? mount.id, mount.id);
      }
      for (const [data, log] of pairs)
        if (data && log && together.includes(data) && together.includes(log)) sets.join(data.id, log.id);
      return [...groupBy(together.toSorted(byPathLength), ({ id }) => sets.find(id)).values()];
    })
    .sort(([a], [b]) => bySiblingOrder(a, b));
}

function byPathLength(a: Mount, b: Mount): number {
  return a.path.length - b.path.length;
}

/**
 * True if the cluster manages a service whose data does not fail over: it has standbys, an OCF agent or constraints, or the cluster manager mounts
 * its data.
 */
function isManaged(service: Service, index: DesignIndex): boolean {
  const { agent } = workloadOf(service, index.design.targetOs);
  const isOnManagedGroup = rawStorageOf(service).some((id) => volumeGroupUse(id, index) !== 'fixed');
  return (
    isFloating(service) ||
    agent !== undefined ||
    isOnManagedGroup ||
    service.runsOn === 'all' ||
    isConstrained(service, index) ||
    mountsOfService(service, service.serverId, index).some((mount) => isClusterMount(mount, index))
  );
}

function restingKey(service: Service, index: DesignIndex): string {
  const volumeGroup = movingGroupUnder(service, index);
  if (volumeGroup === undefined && isPlacedAlone(service, index)) return service.id;
  return [volumeGroup ?? dataOf(service, index), ...candidateServersOf(service)].join(' ');
}

function isPlacedAlone(service: Service, index: DesignIndex): boolean {
  return (
    presetOf(service).isIndividual === true ||
    isStateless(service) ||
    service.runsOn === 'all' ||
    isConstrained(service, index, ['apart'])
  );
}

function serviceIdPart(service: Service): string {
  if (!presetOf(service).isIndividual) return service.role;
  const name = slugOf(service.name).replaceAll('-', '_');
  return `${service.role}_${service.role === 'iscsi' ? name.replace(/^iscsi_/, '') : name}`;
}

function dataOf(service: Service, index: DesignIndex): ElementId {
  return dataMountOf(service, service.serverId, index)?.sourceId ?? '';
}

/** Names a group after its data if all services on that data move together, and otherwise after its first service. */
function restingName(first: Service, isAlone: boolean, index: DesignIndex): string {
  const mount = dataMountOf(first, first.serverId, index);
  return mount?.sourceId !== undefined && isAlone && !isPlacedAlone(first, index)
    ? idPart(mount.path)
    : serviceIdPart(first);
}
