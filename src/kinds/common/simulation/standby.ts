import { isA, type ElementId } from '#core/model/element.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { dataMountOf } from '../model/storage/dataMount.ts';
import { Service, type Mount } from '../model/elements/index.ts';
import { rawStorageOf } from '../model/storage/rawVolumes.ts';
import { activeHosts, currentHost, type PlacementContext } from './currentHost.ts';
import { sourceOffer } from './externalStorage.ts';

/** True if a mount or service on the server can access its data. A service also needs its mount to be there. */
export function hasStorage(
  element: Mount | Service,
  serverId: ElementId,
  context: PlacementContext & Pick<ViewContext, 'index' | 'offerOf'>,
): boolean {
  const rawIds = isA(Service, element) ? rawStorageOf(element) : [];
  if (rawIds.some((id) => context.offerOf(id, serverId).access === 'none')) return false;
  const mount = isA(Service, element) ? dataMountOf(element, serverId, context.index) : element;
  if (!mount) return true;
  if (!activeHosts(mount, context).includes(serverId)) return false;
  return sourceOffer(mount, serverId, context).access !== 'none';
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
