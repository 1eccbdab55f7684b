import { firstUnclaimed } from '#core/claims/allocate.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { Disk, Filesystem, Server, Service } from '../../model/elements/index.ts';
import { DEVICES } from '../../model/namespaces.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';

const GIB = 1024 ** 3;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** Adds a disk with the next free device name. A data disk gets the size of `like` or of the newest data disk, so that pairs match. */
export function addDisk(builder: EditBuilder, serverId: ElementId, purpose: Disk['purpose'], like?: Disk): Disk {
  const { index } = builder;
  const device = nextDevice(index, serverId, purpose === 'os' ? 0 : 1);
  if (purpose === 'os') return builder.add(Disk, 'OS Disk', { serverId, purpose, size: 20 * GIB, device });
  return builder.add(Disk, 'Data Disk', { serverId, purpose, size: sizeLike(like, index), device });
}

/** Returns a function that fills a server up to a number of data disks. It reads only `index`, so nothing else may add a disk while it is in use. */
export function createDiskFiller(
  index: DesignIndex,
): (builder: EditBuilder, serverId: ElementId, count: number) => void {
  const added = new Map<ElementId, readonly string[]>();
  return (builder, serverId, count) => {
    const devices = [...(added.get(serverId) ?? [])];
    added.set(serverId, devices);
    while (dataDisksOf(serverId, index).length + devices.length < count) {
      let first = 1;
      while (devices.includes(nextDevice(index, serverId, first))) first += 1;
      const fields = { size: sizeLike(undefined, index), device: nextDevice(index, serverId, first) };
      devices.push(builder.add(Disk, 'Data Disk', { serverId, purpose: 'data', ...fields }).device);
    }
  };
}

export function dataDisksOf(serverId: ElementId, index: DesignIndex): readonly Disk[] {
  return index.by(Disk, 'serverId', serverId).filter(({ purpose }) => purpose === 'data');
}

function sizeLike(like: Disk | undefined, index: DesignIndex): number {
  return (like ?? index.all(Disk).findLast((disk) => disk.purpose === 'data'))?.size ?? 500 * GIB;
}

/** The next free device name from a position on: /dev/vda for the operating system, and /dev/vdb, /dev/vdc … for data. */
function nextDevice(index: DesignIndex, serverId: ElementId, first: number): string {
  return firstUnclaimed(index, { namespace: DEVICES, scopes: [serverId] }, (at) => `/dev/vd${lettersOf(first + at)}`);
}

/** a to z, then aa, ab … */
function lettersOf(at: number): string {
  return at < 0 ? '' : `${lettersOf(Math.floor(at / LETTERS.length) - 1)}${LETTERS[at % LETTERS.length]}`;
}

/** An element's name with its server, such as "Data Disk on alice". */
export function nameWithServer(index: DesignIndex, element: ElementBase & { readonly serverId: ElementId }): string {
  const server = index.find(Server, element.serverId)?.name;
  return server === undefined ? element.name : `${element.name} on ${server}`;
}

/** The element that stores something on this piece of storage: a replica, a brick, a filesystem, a mount. */
export function userOf(index: DesignIndex, storageId: ElementId): ElementBase | undefined {
  return index.referrers(storageId).find((referrer) => referrer.spec.to === 'storage')?.element;
}

/** Describes the element that uses some storage, for a message: "the brick Brick 1 of gv0". */
export function describeUser(index: DesignIndex, user: ElementBase): string {
  const label = index.catalog.get(user.type)?.label ?? user.type;
  const whole = index.parentOf(user);
  const words = label === label.toUpperCase() || /^[A-Z]{2}/.test(label) ? label : label.toLowerCase();
  return `the ${words} "${user.name}"${whole && whole.type !== 'disk' ? ` of ${whole.name}` : ''}`;
}

/** Data disks of a server that nothing uses yet. */
export function freeDataDisks(index: DesignIndex, serverId: ElementId): readonly Disk[] {
  return index
    .by(Disk, 'serverId', serverId)
    .filter((disk) => disk.purpose === 'data' && userOf(index, disk.id) === undefined);
}

/** A free data disk on the server that is large enough to replicate `model`, as the smallest replica limits capacity. */
export function fittingDisk(index: DesignIndex, model: Disk | undefined, serverId: ElementId): Disk | undefined {
  return freeDataDisks(index, serverId).find(({ size = Infinity }) => size >= (model?.size ?? 0));
}

/** Finds a free disk on the server that is large enough to replicate `model`, or else adds a new disk. */
export function findOrAddMatchingDisk(builder: EditBuilder, model: Disk | undefined, serverId: ElementId): Disk {
  return fittingDisk(builder.index, model, serverId) ?? addDisk(builder, serverId, 'data', model);
}

/** Why data may not be put on the disk, as a sentence; undefined if it may. */
export function whyDiskIsTaken(index: DesignIndex, disk: Disk): string | undefined {
  if (disk.purpose === 'os') return `${nameWithServer(index, disk)} contains the operating system. Use a data disk.`;
  const user = userOf(index, disk.id);
  return user && `${nameWithServer(index, disk)} is in use by ${describeUser(index, user)}. Delete that element first.`;
}

/** Why a block device cannot get a filesystem: something else occupies all of it. Undefined if it can, or has one. */
export function whyNotMountable(index: DesignIndex, device: ElementBase): string | undefined {
  const user = userOf(index, device.id);
  const sharesGroup = isA(Service, user) && volumeGroupOn(device) !== '';
  if (!user || sharesGroup || index.by(Filesystem, 'backingId', device.id).length > 0) return undefined;
  return `${device.name} is in use by ${describeUser(index, user)}. Use other storage.`;
}
