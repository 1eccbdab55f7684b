import { isA, type ElementId } from '#core/model/element.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, hasLocalLog, mountsOfService } from '../model/storage/dataMount.ts';
import { Service, type Mount } from '../model/elements/index.ts';
import { rawStorageOf } from '../model/storage/rawVolumes.ts';
import { activeHosts, currentHost, type PlacementContext } from './currentHost.ts';
import { sourceOffer } from './externalStorage.ts';

/** True if a mount or service on the server can access its data. A service also needs its mounts to be there. */
export function hasStorage(
  element: Mount | Service,
  serverId: ElementId,
  context: PlacementContext & Pick<ViewContext, 'index' | 'offerOf'>,
): boolean {
  const rawIds = isA(Service, element) ? rawStorageOf(element) : [];
  if (rawIds.some((id) => context.offerOf(id, serverId).access === 'none')) return false;
  if (isA(Service, element) && serverId !== element.serverId && hasLocalLog(element, context.index)) return false;
  if (serverId !== element.serverId && context.simulation.effects['strands-data'].has(element.id)) return false;
  // A server outside the cluster has no mounts of its own. A takeover starts those of the preferred server there.
  const ownId = candidateServersOf(element).includes(serverId) ? serverId : element.serverId;
  const mountsOn = (id: ElementId): readonly Mount[] =>
    isA(Service, element) ? mountsOfService(element, id, context.index) : [element];
  const mounts = mountsOn(ownId);
  // On a server that lacks one of its mounts, a service would find an empty directory.
  const lacks = ({ sourceId }: Mount): boolean => !mounts.some((mount) => mount.sourceId === sourceId);
  if (ownId !== element.serverId && mountsOn(element.serverId).some(lacks)) return false;
  return mounts.every(
    (mount) =>
      activeHosts(mount, context).includes(serverId) && sourceOffer(mount, serverId, context).access !== 'none',
  );
}

/**
 * The server that would take over a mount or service if its current server failed. The failure is simulated, so the result accounts for fencing,
 * quorum and outdated data.
 */
export function standbyOf(element: Mount | Service, context: ViewContext): ElementId | undefined {
  const { serverId, runs } = currentHost(element, context);
  if (!runs || element.standbyIds.length === 0) return undefined;
  const later = context.afterLossOf(serverId);
  const next = currentHost(element, later);
  return next.runs && hasStorage(element, next.serverId, later) ? next.serverId : undefined;
}
