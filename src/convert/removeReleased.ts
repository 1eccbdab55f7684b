import { removeElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import {
  Disk,
  Network,
  Address,
  Filesystem,
  FloatingAddress,
  Mount,
  Service,
  candidateServersOf,
  dataMountOf,
} from '#kinds/common/index.ts';
import { exportersOf } from './dataSets.ts';

/** The types that exist only for their users, each with the types of referrers that are its own parts. */
const PARTS: Readonly<Record<string, readonly string[]>> = {
  filesystem: [],
  'drbd-volume': ['drbd-replica', 'drbd-remote-copy'],
  'drbd-resource': ['drbd-replica', 'drbd-remote-copy'],
  lun: [],
  'san-array': ['san-controller'],
  'san-initiator': [],
  'san-switch': ['san-initiator'],
  export: [],
  filer: [],
  'nfs-server': [],
  cluster: [],
  'gluster-volume': ['brick'],
  'gluster-pool': ['gluster-peer'],
  disk: [],
  network: ['address', 'subnet'],
  server: ['address'],
  'failure-domain': [],
  site: ['subnet'],
};

/** What a cluster node has even if the cluster runs nothing. */
const NODE_EQUIPMENT = /^(?:address|disk|member|fence-device|san-path|san-initiator)$/;

/** Deletes the storage, hardware and networks that had users in `before`, and have none left. */
export function removeReleased(
  before: DesignIndex,
  design: Design,
  isKept: (element: ElementBase) => boolean = () => false,
): Design {
  const index = indexDesign(design, before.catalog);
  const released = index.elements.filter(
    (one) => isRemovable(one, before) && !isKept(one) && isUsed(one, before) && !isUsed(one, index),
  );
  if (released.length === 0) return design;
  return removeReleased(
    before,
    removeElements(
      before.catalog,
      design,
      released.flatMap(({ id }) => [id, ...index.by(FloatingAddress, 'followsId', id).map((one) => one.id)]),
    ),
    isKept,
  );
}

function isRemovable(element: ElementBase, before: DesignIndex): boolean {
  if (isA(Address, element)) return true;
  if (isA(Mount, element)) return exportersOf(element.id, before).length > 0;
  return isA(Network, element)
    ? /^(?:storage|replication|cluster)$/.test(element.purpose)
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
  if (isA(Mount, one))
    return (
      exportersOf(id, index).length > 0 ||
      index.all(Service).some((service) => dataMountOf(service, service.serverId, index) === one)
    );
  // Volumes that nothing uses do not keep their resource.
  if (type === 'drbd-resource')
    return index
      .referrers(id)
      .some(({ element }) =>
        element.type === 'drbd-volume' ? isUsed(element, index) : !PARTS[type]?.includes(element.type),
      );
  if (type === 'cluster')
    return index
      .referrers(id)
      .flatMap(({ element }) =>
        element.type === 'member' ? index.referrers(String(fieldValue(element, 'serverId'))) : [],
      )
      .some(({ element }) => !NODE_EQUIPMENT.test(element.type));
  return index.referrers(id).some(({ element }) => !PARTS[type]?.includes(element.type) && !isOsDisk(element));
}

function isOsDisk(element: ElementBase): boolean {
  return isA(Disk, element) && element.purpose === 'os';
}
