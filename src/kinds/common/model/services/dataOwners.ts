import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { byName, formatNames } from '#core/rules/formatNames.ts';
import { dataMountOf, isFloating } from '../storage/dataMount.ts';
import { Service } from '../elements/index.ts';
import { pathInside } from '../values/pathInside.ts';
import { presetOf } from '../presets/servicePresets.ts';

/** The services of one role that use the same directory of the same storage, wherever it is mounted. */
export interface DataOwners {
  /** Sorted by name. */
  readonly services: readonly Service[];
  /** The number and names of the servers that run these services in normal operation. */
  readonly serverCount: number;
  readonly serverNames: string;
}

/** The maximum number of related services in a finding. It keeps the check linear when all services share one path. */
export const MAX_OWNERS_NAMED = 9;

/** The types of data that have one owner at a time. A web server's pages, in contrast, can have several readers. */
const OWNED: ReadonlySet<string> = new Set(['database', 'mailbox', 'queue', 'files']);

/** Maps each service to all services that use the same data, including itself. Omits services whose data needs no single owner. */
export const ownersOf = memoize((index: DesignIndex): ReadonlyMap<ElementId, DataOwners> => {
  const groups = new Map<string, { services: Service[]; serverIds: Set<ElementId> }>();
  for (const service of byName(index.all(Service).filter((each) => OWNED.has(presetOf(each).data)))) {
    const mount = dataMountOf(service, service.serverId, index);
    if (mount?.sourceId === undefined) continue;
    const key = `${service.role} ${mount.sourceId} ${pathInside(service.dataPath, mount.path)}`;
    const group = groups.get(key) ?? { services: [], serverIds: new Set() };
    groups.set(key, group);
    group.services.push(service);
    group.serverIds.add(isFloating(mount) ? mount.serverId : service.serverId);
  }
  const owners = [...groups.values()].map(({ services, serverIds }): DataOwners => ({
    services,
    serverCount: serverIds.size,
    serverNames: formatNames([...serverIds].map((id) => index.get(id))),
  }));
  return new Map(owners.flatMap((group) => group.services.map(({ id }) => [id, group] as const)));
});
