import { removeElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { Disk, Network, Address, Filesystem, Mount, candidateServersOf } from '#kinds/common/index.ts';

/** The types that exist only for their users, each with the types of referrers that are its own parts. */
const PARTS: Readonly<Record<string, readonly string[]>> = {
  filesystem: [],
  'drbd-volume': ['drbd-replica'],
  'drbd-resource': ['drbd-replica'],
  lun: [],
  'san-array': ['san-controller'],
  'san-initiator': [],
  'san-switch': ['san-initiator'],
  export: [],
  filer: [],
  'gluster-volume': ['brick'],
  'gluster-pool': ['gluster-peer'],
  disk: [],
  network: ['address'],
  server: ['address'],
  'failure-domain': [],
};

/** Deletes the storage, hardware and networks that had users in `before`, and have none left. */
export function removeReleased(
  before: DesignIndex,
  design: Design,
  isKept: (element: ElementBase) => boolean = () => false,
): Design {
  const index = indexDesign(design, before.catalog);
  const released = index.elements.filter(
    (one) => isRemovable(one) && !isKept(one) && isUsed(one, before) && !isUsed(one, index),
  );
  if (released.length === 0) return design;
  return removeReleased(
    before,
    removeElements(
      before.catalog,
      design,
      released.map(({ id }) => id),
    ),
    isKept,
  );
}

function isRemovable(element: ElementBase): boolean {
  if (isA(Address, element)) return true;
  return isA(Network, element)
    ? /^(?:storage|replication)$/.test(element.purpose)
    : element.type in PARTS && !isOsDisk(element);
}

/** An address in a network that only carries mounts is of no use to a server without any. */
function isIdleAddress({ serverId, networkId }: Address, index: DesignIndex): boolean {
  const typesAt = (id: ElementId): string[] => index.referrers(id).map(({ element }) => element.type);
  return (
    index.find(Network, networkId)?.purpose === 'storage' &&
    typesAt(networkId).every((type) => /^(?:address|filer|gluster-pool)$/.test(type)) &&
    !typesAt(serverId).includes('gluster-peer') &&
    index
      .all(Mount)
      .every((mount) => !candidateServersOf(mount).includes(serverId) || index.find(Filesystem, mount.sourceId))
  );
}

function isUsed(one: ElementBase, index: DesignIndex): boolean {
  const { id, type } = one;
  if (isA(Address, one)) return !isIdleAddress(one, index);
  return index.referrers(id).some(({ element }) => !PARTS[type]?.includes(element.type) && !isOsDisk(element));
}

function isOsDisk(element: ElementBase): boolean {
  return isA(Disk, element) && element.purpose === 'os';
}
