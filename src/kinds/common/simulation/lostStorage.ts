import type { ElementId } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import type { PathContext, StorageLoss } from '#core/storage/offer.ts';

/** For a given server, returns how it can lose the storage. Undefined if the storage is local to that server or not connected to it. */
export type LossOn = (serverId: ElementId) => StorageLoss | undefined;

/** How servers can lose the storage that the element provides. */
export function lossOf(elementId: ElementId | undefined, paths: PathContext): LossOn {
  return (serverId) => paths.systemPath(elementId, serverId)?.loss;
}

/**
 * Makes a resource ineligible on servers that have lost its storage, until a later retry. If `stayingId` (the resource's id) is given, it keeps
 * running where it is, because its agent would not detect the loss.
 */
export function requireStorage(
  lossOn: LossOn,
  serverIds: readonly ElementId[],
  stayingId?: string,
): Pick<ManagedResource, 'eligible'> {
  if (serverIds.every((serverId) => lossOn(serverId) === undefined)) return {};
  return {
    eligible: (serverId, simulation) => {
      const loss = lossOn(serverId);
      const why = loss ? loss.whyLost(simulation) : 'It cannot access the storage.';
      const stays = stayingId !== undefined && placementOf(simulation, stayingId).startedOn.includes(serverId);
      return why === undefined || stays ? { score: 0, why: '' } : { score: null, why };
    },
  };
}

/** The hook for a resource that cannot be stopped on a server that has lost its storage. */
export function stopFailsOnStorageLoss(lossOn: LossOn): Pick<ManagedResource, 'whyStuck'> {
  return { whyStuck: (serverId, simulation) => lossOn(serverId)?.whyLost(simulation) };
}

/** The hook that resets a server which cannot write its heartbeat to a mounted OCFS2 (o2cb(7), disk heartbeat). */
export function resetOnLoss(lossOn: LossOn): Pick<ManagedResource, 'whyReset'> {
  return {
    whyReset: (serverId, simulation) => {
      const why = lossOn(serverId)?.whyLost(simulation);
      return why === undefined ? undefined : `O2CB cannot write its heartbeat. ${why}`;
    },
  };
}
