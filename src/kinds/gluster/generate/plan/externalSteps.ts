import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { Address, externalClientsOf, externalClientSteps, type ExternalAccess } from '#kinds/common/index.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { GlusterVolume, Peer, Pool } from '../../model/elements.ts';

/** The steps for the clients of each volume that are not in the design. */
export function externalSteps({ before, after }: ChangeContext): readonly ChangeStep[] {
  // A client follows a brick to another server, but not a server to another name or address.
  const stayingIds = before.index.all(Peer).flatMap(({ id, serverId }) => (after.index.get(id) ? serverId : []));
  return before.index.all(GlusterVolume).flatMap(({ id }) => {
    const old = accessTo(id, stayingIds, before);
    return old ? externalClientSteps(old, accessTo(id, stayingIds, after)) : [];
  });
}

function accessTo(
  volumeId: string,
  stayingIds: readonly string[],
  { index, hostNames }: ChangeSide,
): ExternalAccess | undefined {
  const volume = index.find(GlusterVolume, volumeId);
  if (!volume) return undefined;
  const networkId = index.find(Pool, volume.poolId)?.networkId;
  const hostIds = index.by(Peer, 'poolId', volume.poolId).map(({ serverId }) => serverId);
  const staying = stayingIds.filter((id) => hostIds.includes(id));
  const addresses = staying
    .flatMap((id) => index.by(Address, 'serverId', id))
    .filter((one) => one.networkId === networkId);
  return {
    name: volume.volumeName,
    clients: externalClientsOf(volume, index),
    types: 'fuse.glusterfs',
    sources: hostIds.map((id) => `${hostNames.get(id)}:/${volume.volumeName}`),
    fixed: {
      'server names': staying.map((id) => hostNames.get(id)).join(),
      'server addresses': addresses.map(({ ip }) => ip).join(),
      encryption: volume.encryption ?? 'off',
      transport: volume.transport ?? 'tcp',
      state: volume.started ?? 'yes',
    },
    hostIds,
    providerIds: [volume.id, volume.poolId, ...staying, ...addresses.map(({ id }) => id)],
  };
}
