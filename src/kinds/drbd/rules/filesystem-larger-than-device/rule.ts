import { printSize } from '#core/model/size.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, formatStorageName } from '#kinds/common/index.ts';
import { deviceSize } from '../../model/deviceSize.ts';
import { Volume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/filesystem-larger-than-device',
  title: 'Filesystem larger than its DRBD device',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Reduce the filesystem to the size of the device (shrink an existing one before create-md), enlarge the backing disks, or use external metadata.',
  sources: [
    {
      title: "DRBD user's guide, estimating metadata size",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-meta-data-size',
    },
    { title: 'drbd.conf(5), meta-disk' },
    { title: 'drbdmeta(8)' },
  ],
  field: 'size',
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    const volume = index.find(Volume, filesystem.backingId);
    const device = deviceSize(filesystem.backingId, index);
    if (!volume || device === undefined || filesystem.size === undefined || filesystem.size <= device) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} has a size of ${printSize(filesystem.size)}, but ${volume.name} provides only ${printSize(device)}.`,
        related: [filesystem.backingId],
      },
    ];
  },
});
