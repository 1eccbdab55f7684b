import type { ElementId } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { isDataMoved } from '../../../model/services/dataBinds.ts';
import { candidateServersOf, dataMountOf, isFloating } from '../../../model/storage/dataMount.ts';
import type { Service, Mount } from '../../../model/elements/index.ts';
import { packagedDirectories } from '../../../model/services/serviceData.ts';
import { serviceUnit } from '../../../model/services/serviceUnits.ts';
import { isMountedAtBoot } from '../../config/fstabLines.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** Where a service's data must be located on one of the servers that can run the service. */
export interface DataPlace {
  readonly service: Service;
  readonly hostId: ElementId;
  readonly mount: Mount;
  /** True on the server that provides the initial data and normally has the mount. */
  readonly isHome: boolean;
  /**
   * Who mounts the storage before the service starts: the host, the cluster (with the service stopped), or the runbook itself, because drbd-reactor
   * and the switchover script start mount and service together.
   */
  readonly mountedBy: 'host' | 'cluster' | 'hand';
  /** Keeps one service's steps together, so that its unit is protected before a step of the next service can abort the script. */
  readonly rank: number;
}

/** The data locations of all services whose mount is provided by a host or cluster manager. */
export function dataPlaces({ index, managed, managers, paths }: ViewContext): readonly DataPlace[] {
  const unitOf = (service: Service): string => serviceUnit(service, index.design.targetOs);
  const ranks = new Map([...new Set(configuredServices(index).map(unitOf))].sort().map((unit, rank) => [unit, rank]));
  return configuredServices(index).flatMap((service) =>
    candidateServersOf(service).flatMap((hostId): DataPlace[] => {
      const mount = dataMountOf(service, hostId, index);
      if (!mount || !isDataMoved(service, mount)) return [];
      const manager = managed.some(({ elementIds }) => elementIds.includes(service.id))
        ? managerOn(hostId, managers)
        : undefined;
      const isHome = hostId === (isFloating(mount) ? mount.serverId : service.serverId);
      const place = { service, hostId, mount, isHome, rank: ranks.get(unitOf(service)) ?? 0 };
      if (manager?.decidesBy === 'votes') return [{ ...place, mountedBy: 'cluster' }];
      const isPromoted = paths.needs(mount.sourceId).some(({ action }) => action === 'promote');
      if (isMountedAtBoot(mount, index)) return [{ ...place, mountedBy: isPromoted ? 'hand' : 'host' }];
      return manager || (isFloating(mount) && isPromoted) ? [{ ...place, mountedBy: 'hand' }] : [];
    }),
  );
}

/** The data locations to which the runbook moves a service's directories. Other services are configured to use the location directly. */
export function movedDataPlaces(context: ViewContext): readonly DataPlace[] {
  const { targetOs } = context.index.design;
  return dataPlaces(context).filter(({ service }) => packagedDirectories(service, targetOs).length > 0);
}
