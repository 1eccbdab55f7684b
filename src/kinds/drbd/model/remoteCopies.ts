import type { ElementId } from '#core/model/element.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Volume, Resource, RemoteCopy } from './elements.ts';
import {
  belongsToEnd,
  withRequired,
  standbyPairs,
  siteOf,
  candidateServersOf,
  FloatingAddress,
  rawStorageOf,
  Service,
  Mount,
  mountsOf,
  mountsOfService,
  volumeGroupOn,
  storageUsersOf,
  Network,
} from '#kinds/common/index.ts';
import { storageUnder } from './storageUnder.ts';
import type { StandbyPair } from '#kinds/contract/standbyPair.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isA } from '#core/model/element.ts';

/**
 * The net options of each connection to a remote copy (drbd.conf(5)). Writes wait when the send buffer, which has its maximum size, is full.
 * With pull-ahead, each burst of that size would start a resynchronization, during which the copy is inconsistent.
 */
export const REMOTE_OPTIONS: Readonly<Record<string, string>> = {
  protocol: 'A',
  fencing: 'dont-care',
  'sndbuf-size': '10M',
  'on-congestion': 'block',
};

export function remoteCopiesOf(resourceId: ElementId, index: DesignIndex): readonly RemoteCopy[] {
  return index.by(RemoteCopy, 'resourceId', resourceId);
}

/** A remote copy uses only the first replication network. */
export function remoteNetworkOf({ resourceId }: RemoteCopy, index: DesignIndex): Network | undefined {
  return index.find(Network, index.find(Resource, resourceId)?.networkIds[0]);
}

/** The server of a copy and its disks. */
export function partsOfCopy({ serverId, disks }: RemoteCopy): readonly ElementId[] {
  return [serverId, ...disks.flatMap(storageUnder)];
}

export function remoteStandbys(index: DesignIndex): readonly StandbyPair[] {
  return index.all(RemoteCopy).flatMap((element) => {
    const [production, standby] = [index.get(element.resourceId), index.get(element.serverId)];
    return production && standby
      ? { element, production, standby, partIds: partsOfCopy(element), isConfigured: true }
      : [];
  });
}

/** What the cluster runs on the resources of some copies on one server, in start order. */
export interface Workload {
  /** The mounts and services, which the takeover script starts. */
  readonly started: readonly ManagedResource[];
  /** The rest, except virtual IP addresses: exports, and whole groups that use LVM, raw volumes or storage without a copy there. */
  readonly left: readonly ManagedResource[];
  /** The virtual IP addresses, which stay in the cluster. */
  readonly virtualAddresses: readonly FloatingAddress[];
}

export function workloadAt(
  copies: readonly RemoteCopy[],
  { index, managed }: Pick<ViewContext, 'index' | 'managed'>,
): Workload {
  const volumes = copies.flatMap(({ resourceId }) => index.by(Volume, 'resourceId', resourceId));
  const users = new Set(volumes.flatMap(({ id }) => storageUsersOf(index, id).map((one) => one.id)));
  const mounts = volumes.flatMap((volume) => (volumeGroupOn(volume) === '' ? mountsOf(index, volume.id) : []));
  const members = managed
    .flatMap((resource) =>
      resource.form.type === 'member' ? { ...resource.form, resource, element: index.get(resource.elementIds[0]) } : [],
    )
    .sort((a, b) => a.rank - b.rank);
  const [started, left] = [[] as ManagedResource[], [] as ManagedResource[]];
  const virtualAddresses: FloatingAddress[] = [];
  for (const own of groupBy(members, ({ group }) => group).values()) {
    if (!own.some(({ element }) => element && users.has(element.id))) continue;
    virtualAddresses.push(...own.flatMap(({ element }) => (isA(FloatingAddress, element) ? element : [])));
    const isComplete = own.every(({ element }) =>
      isA(Mount, element)
        ? mounts.includes(element)
        : !isA(Service, element) ||
          (rawStorageOf(element).length === 0 &&
            mountsOfService(element, element.serverId, index).every((mount) => mounts.includes(mount))),
    );
    for (const { resource, element } of own.filter((one) => !isA(FloatingAddress, one.element)))
      (isComplete && (isA(Mount, element) || isA(Service, element)) ? started : left).push(resource);
  }
  return { started, left, virtualAddresses: [...new Set(virtualAddresses)] };
}

/** The services that a workload needs, and that are lost with its site or cluster, without a remote copy or another standby. */
export function lackingDependencies({ started, left }: Workload, index: DesignIndex): readonly Service[] {
  const own = [...started, ...left].flatMap(({ elementIds }) => index.find(Service, elementIds[0]) ?? []);
  const placesOf = (service: Service): ElementId[] =>
    candidateServersOf(service).map((id) => siteOf(id, index)?.id ?? id);
  const lost = new Set(own.flatMap(placesOf));
  const pairs = [...standbyPairs(index), ...remoteStandbys(index)];
  return [...new Set(own.flatMap((one) => [...withRequired(one, index)]))]
    .filter((one) => isA(Service, one))
    .filter(
      (one) =>
        !own.includes(one) &&
        placesOf(one).every((id) => lost.has(id)) &&
        !pairs.some(({ production }) => belongsToEnd(one, production, index)),
    );
}
