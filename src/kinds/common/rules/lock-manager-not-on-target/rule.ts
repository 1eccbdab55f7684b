import { TARGET_OS } from '#core/model/design.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { supportStatusOf } from '../../model/system/lifeCycle.ts';
import { migratesLive, rawStorageOf } from '../../model/storage/rawVolumes.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';

export const rule = defineRule({
  id: 'common/lock-manager-not-on-target',
  title: 'Shared volume group not available on the target OS',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Choose another target OS. Otherwise, give each guest a LUN or DRBD volume without a volume group, or turn off live migration.',
  sources: [
    {
      title: 'CentOS Stream 10 package set, removal of dlm',
      url: 'https://github.com/minimization/content-resolver-input/pull/1266',
    },
  ],
  appliesTo: [Service],
  check(guest, { design, index }) {
    const status = supportStatusOf('dlm', design.targetOs);
    if (status?.have !== 'absent' || !migratesLive(guest)) return [];
    return rawStorageOf(guest)
      .filter((id) => volumeGroupOn(index.get(id)) !== '')
      .map((id) => ({
        message: `${guest.name} migrates live, so the volume group ${volumeGroupOn(index.get(id))} must be shared, but ${TARGET_OS[design.targetOs]} does not provide the lock manager (DLM). It is ${status.where}.`,
        related: [id],
      }));
  },
});
