import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { identify, type Identified } from '#core/model/identifiers.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { ManagedOperation, ManagedResource } from '#core/resources/managedResource.ts';
import { byName } from '#core/rules/formatNames.ts';
import { noOffer, type Need, type Offer, type PathContext, type StorageContext } from '#core/storage/offer.ts';
import { candidateServersOf, isFloating } from '../model/storage/dataMount.ts';
import { logicalVolumesOn } from '../model/storage/logicalVolumes.ts';
import { GROUP_RANK, pacemakerIdSuffix } from '../model/services/managedIds.ts';
import { storageUsersOf } from '../model/storage/rawVolumes.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { uniqueNames } from '../model/values/uniqueNames.ts';
import { storageWithVolumeGroups, volumeGroupOn, volumeGroupUse } from '../model/storage/volumeGroups.ts';
import { lossOf, requireStorage, stopFailsOnStorageLoss } from './lostStorage.ts';
import { LVMLOCKD_ID } from './manageLvmLocks.ts';

/** Pacemaker id of the resource that activates a volume group (ocf_heartbeat_LVM-activate(7)). */
export function activationId(volumeGroup: string): string {
  return `p_lvm_${pacemakerIdSuffix(volumeGroup)}`;
}

/** Makes the id unique, because independent clusters can have volume groups with the same name. */
function uniqueActivationId(storage: ElementBase, index: DesignIndex): string {
  return activationIds(index).get(storage.id)?.id ?? activationId(volumeGroupOn(storage));
}

const activationIds = memoize((index: DesignIndex): ReadonlyMap<ElementId, Identified> => {
  const unique = uniqueNames();
  return new Map(
    storageWithVolumeGroups(index).map((storage) => [
      storage.id,
      identify(index, [storage], 'resource', unique(activationId(volumeGroupOn(storage)))),
    ]),
  );
});

/** The resources, other than the storage itself, that must be active on a server before the volume group can be used there. */
export function activationNeeds(storage: ElementBase, index: DesignIndex): readonly Need[] {
  const name = volumeGroupOn(storage);
  if (name === '' || volumeGroupUse(storage.id, index) === 'fixed') return [];
  return [{ managedId: uniqueActivationId(storage, index), action: 'start' }];
}

/**
 * Restricts a storage offer according to its volume group. A group that the cluster activates is usable only where it is active,
 * and concurrently only if it is shared.
 */
export function offerThroughGroup(
  below: Offer,
  storage: ElementBase,
  serverId: ElementId,
  { index, simulation }: Pick<StorageContext, 'index' | 'simulation'>,
): Offer {
  const name = volumeGroupOn(storage);
  if (name === '' || below.access === 'none') return below;
  const use = volumeGroupUse(storage.id, index);
  if (use === 'fixed') return { ...below, concurrent: false };
  if (!placementOf(simulation, uniqueActivationId(storage, index)).startedOn.includes(serverId)) {
    return noOffer('block', `Volume group ${name} is not active on the server.`);
  }
  return { ...below, concurrent: below.concurrent && use === 'shared' };
}

/**
 * The resource that activates a volume group: a clone with shared locks for a cluster filesystem or live migration, or else the first member of the
 * resource group that uses it. None if LVM autoactivates it. `below` lists the resources that the storage requires.
 */
export function manageVolumeGroup(
  storage: ElementBase,
  paths: PathContext,
  below: readonly Need[],
): readonly ManagedResource[] {
  const { index } = paths;
  const lossOn = lossOf(storage.id, paths);
  const name = volumeGroupOn(storage);
  const use = volumeGroupUse(storage.id, index);
  const serversOf = ({ id }: ElementBase): ElementId[] => storageUsersOf(index, id).flatMap(candidateServersOf);
  const own = new Set(serversOf(storage));
  // LVM cannot distinguish volume groups with the same name on a server, so none is managed and a rule reports the conflict.
  const namesakes = storageWithVolumeGroups(index).filter(
    (other) => volumeGroupOn(other) === name && serversOf(other).some((id) => own.has(id)),
  );
  if (name === '' || use === 'fixed' || namesakes.length > 1) return [];
  const common = {
    ...(activationIds(index).get(storage.id) ?? { id: activationId(name) }),
    agent: { standard: 'ocf', provider: 'heartbeat', type: 'LVM-activate' } as const,
    elementIds: [storage.id],
    title: `Volume group ${name}`,
  };
  if (use === 'shared') {
    const [volume, ...others] = logicalVolumesOn(storage.id, index);
    const serverIds = [...new Set(storageUsersOf(index, storage.id).flatMap(candidateServersOf))];
    return [
      {
        ...common,
        ...requireStorage(lossOn, serverIds, common.id),
        parameters: {
          activation_mode: 'shared',
          // Without `lvname`, the agent activates all logical volumes.
          ...(volume && others.length === 0 && { lvname: volume.name }),
          vg_access_mode: 'lvmlockd',
          vgname: name,
        },
        operations: [...START_STOP, { name: 'monitor', interval: '30s', timeout: '90s' }],
        form: { type: 'clone', interleave: true },
        serverIds,
        prefersFirst: false,
        needs: [...below, { managedId: LVMLOCKD_ID, action: 'start' }],
      },
    ];
  }
  // Users in different resource groups are an error. The name then decides, so that reordering them changes no finding.
  const [user] = byName(storageUsersOf(index, storage.id).filter(isFloating));
  const group = user && groupOf(user.id, index);
  if (!group) return [];
  return [
    {
      ...common,
      ...requireStorage(lossOn, group.serverIds),
      // The stop fails after a storage loss: LVM no longer finds the group, but the device remains (ocf_heartbeat_LVM-activate(7), stop).
      ...stopFailsOnStorageLoss(lossOn),
      parameters: { vgname: name, vg_access_mode: 'system_id' },
      operations: [...START_STOP, { name: 'monitor', interval: '30s', timeout: '90s', onFail: 'restart' }],
      form: {
        type: 'member',
        group: group.id,
        rank: GROUP_RANK.mount - 1_000 + storageWithVolumeGroups(index).indexOf(storage),
      },
      serverIds: group.serverIds,
      prefersFirst: true,
      needs: below,
    },
  ];
}

const START_STOP: readonly ManagedOperation[] = [
  { name: 'start', interval: '0s', timeout: '90s' },
  { name: 'stop', interval: '0s', timeout: '90s' },
];
