import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { dataMountOf } from '../model/storage/dataMount.ts';
import { Disk, Filesystem, Mount, Service } from '../model/elements/index.ts';

/**
 * False if every mount is a filesystem inside its server that holds a service's data. The service's arrow to the disk then represents the mount. An
 * arrow to external storage, such as a LUN, would not show where the service runs.
 */
export function needsMounts(index: DesignIndex): boolean {
  const used = new Set(index.all(Service).map((service) => dataMountOf(service, service.serverId, index)));
  const isInServer = ({ sourceId }: Mount): boolean => {
    const device = index.get(index.find(Filesystem, sourceId)?.backingId);
    return device !== undefined && (isA(Disk, device) || !index.catalog.get(device.type)?.boxOf(device));
  };
  return index.all(Mount).some((mount) => !used.has(mount) || !isInServer(mount));
}
