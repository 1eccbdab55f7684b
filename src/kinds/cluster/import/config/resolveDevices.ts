import type { ElementBase } from '#core/model/element.ts';
import { quoted } from '#formats/config/source.ts';
import type { BlockDevice } from '#formats/host/parseLsblk.ts';
import type { Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { devicePath, logicalVolumeAt, type Device, type SharedStorage } from '#kinds/common/import/config/devices.ts';
import type { ReplicatedResource } from '#kinds/common/import/config/storageProviders.ts';
import type { Server } from '#kinds/common/index.ts';
import type { ClusterScope } from './clusterScope.ts';
import { linksFrom, type Family } from './resourceGraph.ts';

/** A resource that uses a block device, and the servers that it may run on. */
export interface DeviceUser {
  readonly primitive: Primitive;
  readonly family: Family;
  readonly servers: readonly Server[];
}

/** The DRBD resources that a family is colocated with. */
export function drbdUnder({ drbd }: ClusterScope, family: Family): readonly ReplicatedResource[] {
  return [...new Set(linksFrom(family).flatMap(({ clone }) => drbd.get(clone) ?? []))];
}

export function isBlockDevice(source: string): boolean {
  return devicePath(source).startsWith('/dev/');
}

/** The DRBD volume or LUN at a path, if a file shows it for one of the servers. */
export function findDevice({ devices }: ClusterScope, source: string, user: DeviceUser): Device | undefined {
  return user.servers.map((server) => devices.findShared(server, source, user.primitive.at)).find(Boolean);
}

/**
 * Resolves a device path to storage. A device that no file describes is assumed to be on the colocated DRBD resource, or else on shared storage.
 * Undefined if that contradicts the DRBD configuration.
 */
export function resolveDevice(scope: ClusterScope, source: string, user: DeviceUser): Device | undefined {
  const known = findDevice(scope, source, user);
  if (known || isBackingDisk(scope, source, user)) return known;
  const listed = user.servers.map((server) => scope.devices.findListed(server, source)).find(Boolean);
  const path = listed?.path ?? source;
  const logical = logicalVolumeAt(path);
  if (logical) {
    const storage = resolveVolumeGroup(scope, logical.group, user);
    return storage && { storage, logicalVolume: logical.volume };
  }
  const storage = path.startsWith('/dev/drbd')
    ? resolveDrbdDevice(scope, path, user)
    : assumeStorage(scope, { name: source, path: source, listed }, user);
  if (!storage) return undefined;
  for (const server of scope.servers) scope.devices.share(storage, [source], server);
  usedStorage(scope).add(storage);
  return { storage };
}

/** Like `resolveDevice`, for the device that holds a volume group. */
export function resolveVolumeGroup(scope: ClusterScope, group: string, user: DeviceUser): SharedStorage | undefined {
  const { devices, servers } = scope;
  const { at } = user.primitive;
  const [listed] = servers.flatMap((server) => devices.physicalVolumes(server, group));
  const storage =
    servers.map((server) => devices.findVolumeGroup(server, group, at)).find(Boolean) ??
    (listed?.path.startsWith('/dev/drbd') ? resolveDevice(scope, listed.path, user)?.storage : undefined) ??
    assumeStorage(scope, { name: `Disk of ${group}`, group, listed }, user);
  if (!storage) return undefined;
  devices.setVolumeGroup(storage, servers, group, at);
  usedStorage(scope).add(storage);
  return storage;
}

/** True if the path is a backing disk of a DRBD resource that the given cluster resource is colocated with. */
export function isBackingDisk(scope: ClusterScope, source: string, { family, servers }: DeviceUser): boolean {
  const diskIds = new Set(servers.flatMap((server) => scope.devices.findDisk(server, source)?.id ?? []));
  return drbdUnder(scope, family).some(({ replicas }) =>
    replicas.some(({ replica }) => replica.disks.some(({ backingId = '' }) => diskIds.has(backingId))),
  );
}

function resolveDrbdDevice(scope: ClusterScope, path: string, user: DeviceUser): SharedStorage | undefined {
  const linked = nearestFirst(scope, user);
  const all = [...scope.drbd.values()].flat().filter(({ isDefined }) => !isDefined);
  const [, name] = /^\/dev\/drbd\/by-res\/([^/]+)/.exec(path) ?? [];
  const candidates = linked.filter(({ isDefined }) => !isDefined);
  const owner =
    all.find(({ resource }) => resource.resourceName === name) ??
    candidates.find(({ volumes }) => volumes.length === 0) ??
    candidates[0];
  if (owner) return owner.addVolume(path, user.primitive.at);
  const [only, other] = all;
  if (linked.length === 0 && only?.volumes.length === 0 && !other) {
    const assumption = `${quoted(path)} was assumed to belong to ${only.resource.name}, the only DRBD resource without a file.`;
    scope.draft.report(user.primitive.at, assumption);
    return only.addVolume(path, user.primitive.at);
  }
  return linked.length > 0 ? undefined : addShared(scope, { name: path, path, listed: undefined }, user);
}

/** A device that no storage kind has imported. */
interface Sought {
  readonly name: string;
  readonly path?: string;
  readonly group?: string;
  /** The device's row in the lsblk output of any host. */
  readonly listed: BlockDevice | undefined;
}

function assumeStorage(scope: ClusterScope, sought: Sought, user: DeviceUser): SharedStorage | undefined {
  const { listed, group, name } = sought;
  const { at } = user.primitive;
  const used = usedStorage(scope);
  // A partition or an encrypted device resolves to the volume or LUN below it.
  for (let below = listed?.parent; below; below = below.parent) {
    const device = findDevice(scope, below.path, user);
    if (device && device.logicalVolume === undefined && !used.has(device.storage)) return device.storage;
  }
  const linked = listed ? [] : nearestFirst(scope, user);
  const isFree = (volume: SharedStorage): boolean => !used.has(volume) && volume.volumeGroup === undefined;
  const owner =
    linked.find(({ volumes, isDefined }) => volumes.some(isFree) || (volumes.length === 0 && !isDefined)) ??
    linked.find(({ isDefined }) => !isDefined);
  const volume = owner && (owner.volumes.find(isFree) ?? owner.addVolume('', at));
  if (!volume) return addShared(scope, sought, user);
  const what = group === undefined ? quoted(name) : `The volume group ${group}`;
  scope.draft.report(at, `${what} was assumed to be on ${volume.name}, with which it is colocated.`);
  return volume;
}

function addShared(
  scope: ClusterScope,
  { name, path, group, listed }: Sought,
  user: DeviceUser,
): SharedStorage | undefined {
  const { draft, devices, cluster, servers } = scope;
  const { at } = user.primitive;
  const storage = scope.storage.addShared({ name, path, size: listed?.size, owner: cluster, at });
  if (!storage) return undefined;
  // The kernel name of a disk can differ between hosts, but its UUID cannot.
  const uuid = listed && uuidOf(listed);
  for (const server of listed ? servers : []) {
    const own = devices.findListed(server, uuid ?? listed?.path ?? '');
    if (own) devices.share(storage, [own.path], server);
  }
  const what = group === undefined ? quoted(name) : `the device of the volume group ${quoted(group)}`;
  const advice = name.startsWith('/dev/drbd')
    ? 'Add the .res file of its resource.'
    : `Add the output of ${listed ? '' : 'lsblk -J and '}multipath -ll, or enter them.`;
  draft.report(
    at,
    `No given file shows what provides ${what}. It was imported as a shared LUN with unknown values. ${advice}`,
  );
  return storage;
}

export function uuidOf({ tags }: BlockDevice): string | undefined {
  return tags.find((tag) => tag.startsWith('UUID='));
}

/** The DRBD resources that a cluster resource depends on, with those constrained directly to it or its group first. */
function nearestFirst(scope: ClusterScope, { primitive, family }: DeviceUser): readonly ReplicatedResource[] {
  const { graph, drbd } = scope;
  const linked = drbdUnder(scope, family);
  if (linked.length < 2) return linked;
  const direct = [primitive.id, graph.parentOf(primitive.id)?.id].flatMap((id) =>
    graph.pairs.flatMap(({ first, second }) => {
      const other = first.id === id ? second : second.id === id ? first : undefined;
      const clone = other && graph.familyOf(other.id);
      return (clone && drbd.get(clone)) ?? [];
    }),
  );
  return [...new Set([...direct.filter((one) => linked.includes(one)), ...linked])];
}

const usedByScope = new WeakMap<ClusterScope, Set<ElementBase>>();

/** The storage elements that the cluster's resources refer to or are assumed to use. */
function usedStorage(scope: ClusterScope): Set<ElementBase> {
  const known = usedByScope.get(scope);
  if (known) return known;
  const used = new Set<ElementBase>();
  for (const family of scope.graph.families) {
    for (const primitive of family.primitives) {
      for (const { value } of primitive.parameters.filter((one) => isBlockDevice(one.value))) {
        const device = findDevice(scope, value, { primitive, family, servers: scope.servers });
        if (device) used.add(device.storage);
      }
    }
  }
  usedByScope.set(scope, used);
  return used;
}
