import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { candidateServersOf } from '../model/storage/dataMount.ts';
import { DLM_ID } from '../model/services/managedIds.ts';
import { storageUsersOf } from '../model/storage/rawVolumes.ts';
import { storageWithVolumeGroups, volumeGroupUse } from '../model/storage/volumeGroups.ts';

/** The resource that runs the lock daemon of LVM, which shared volume groups need (lvmlockd(8)). */
export const LVMLOCKD_ID = 'p_lvmlockd';

/** The lock daemon of LVM on every server that uses a shared volume group; it locks through DLM. */
export function manageLvmLocks(index: DesignIndex): readonly ManagedResource[] {
  const shared = storageWithVolumeGroups(index).filter(({ id }) => volumeGroupUse(id, index) === 'shared');
  const serverIds = new Set(shared.flatMap(({ id }) => storageUsersOf(index, id)).flatMap(candidateServersOf));
  if (serverIds.size === 0) return [];
  return [
    {
      id: LVMLOCKD_ID,
      agent: { standard: 'ocf', provider: 'heartbeat', type: 'lvmlockd' },
      parameters: {},
      operations: [
        { name: 'start', interval: '0s', timeout: '90s' },
        { name: 'stop', interval: '0s', timeout: '90s' },
        { name: 'monitor', interval: '30s', timeout: '90s', onFail: 'fence' },
      ],
      form: { type: 'clone', interleave: true },
      serverIds: [...serverIds],
      prefersFirst: false,
      needs: [{ managedId: DLM_ID, action: 'start' }],
      elementIds: shared.map(({ id }) => id),
      title: 'The lock daemon of LVM (lvmlockd)',
    },
  ];
}
