import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase } from '#core/model/element.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { candidateServersOf, dataMountOf } from '../storage/dataMount.ts';
import { Service, type Mount } from '../elements/index.ts';

const servicesByStorage = elementsByKey(Service, (service, index) =>
  candidateServersOf(service).flatMap((serverId) => dataMountOf(service, serverId, index)?.sourceId ?? []),
);

const servicesByMount = elementsByKey(Service, (service, index) =>
  candidateServersOf(service).flatMap((serverId) => dataMountOf(service, serverId, index)?.id ?? []),
);

/** The services whose data is on a mount of the storage, on any server, sorted by name. */
export function servicesOn(storage: ElementBase, index: DesignIndex): readonly Service[] {
  return servicesByStorage(index).get(storage.id) ?? [];
}

/** The services whose data is in the mount, now or after a failover, sorted by name. */
export function servicesIn(mount: Mount, index: DesignIndex): readonly Service[] {
  return servicesByMount(index).get(mount.id) ?? [];
}
