import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isClusterMount, isFloating } from '../../model/storage/dataMount.ts';
import { logicalVolumesOn } from '../../model/storage/logicalVolumes.ts';
import { mountsOf } from '../../model/storage/mountsOf.ts';
import { storageUsersOf } from '../../model/storage/rawVolumes.ts';
import { groupOf } from '../../model/services/serviceGroups.ts';
import { volumeGroupOn, volumeGroupUse } from '../../model/storage/volumeGroups.ts';
import { offerSameServers } from '../offerSameServers.ts';

export const rule = defineRule({
  id: 'common/volume-group-users-apart',
  title: 'Users of one volume group do not move together',
  severity: 'error',
  remedy:
    'Give all mounts and services in the volume group the same preferred and standby servers, or use separate block devices.',
  sources: [{ title: 'lvmsystemid(7)' }, { title: 'ocf_heartbeat_LVM-activate(7)' }],
  appliesTo: 'all',
  check(storage, { index }) {
    if (logicalVolumesOn(storage.id, index).length < 2) return [];
    const name = volumeGroupOn(storage);
    if (volumeGroupUse(storage.id, index) === 'shared') {
      const atBoot = mountsOf(index, storage.id).filter((mount) => !isFloating(mount) && !isClusterMount(mount, index));
      if (atBoot.length === 0) return [];
      const message = `The cluster activates the shared volume group ${name}, so ${formatNames(atBoot)} cannot be mounted at boot.`;
      return [{ message, related: atBoot.map(({ id }) => id) }];
    }
    const users = storageUsersOf(index, storage.id);
    const places = new Set(users.map((user) => (isFloating(user) ? groupOf(user.id, index) : user.serverId)));
    if (places.size < 2) return [];
    const message = `The volume group ${name} is active on one server at a time, but ${formatNames(users)} can be on different servers.`;
    return [{ message, related: users.map(({ id }) => id), suggestions: offerSameServers(users, index) }];
  },
});
