import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk, Filesystem } from '#kinds/common/index.ts';
import { Replica } from '../../model/elements.ts';
import { isSyncSource } from '../isSyncSource.ts';

export const rule = defineRule({
  id: 'drbd/kept-data-overwritten-by-metadata',
  title: 'Internal metadata overwrites existing data',
  severity: 'error',
  remedy: 'Shrink the filesystem and enter its size, enlarge the disk, or use external metadata.',
  sources: [
    {
      title: "DRBD user's guide, internal metadata",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-internal-meta-data',
    },
    { title: 'drbdadm(8), create-md' },
  ],
  field: 'disks',
  appliesTo: [Replica],
  check(replica, { index }) {
    if (!isSyncSource(replica, index)) return [];
    const disks = replica.disks
      .filter(({ volumeId, metaId }) => metaId === undefined && !hasSpecifiedSize(volumeId, index))
      .map(({ backingId }) => index.find(Disk, backingId))
      .filter((disk) => disk?.content === 'keep');
    if (disks.length === 0) return [];
    return [
      {
        message: `The internal metadata of ${replica.name} overwrites the end of the data to preserve on ${formatNames(disks)}.`,
        related: disks.flatMap((disk) => disk?.id ?? []),
      },
    ];
  },
});

/** True if a filesystem on the volume has a specified size. The rule for oversized filesystems then checks whether it fits. */
function hasSpecifiedSize(volumeId: string, index: DesignIndex): boolean {
  return index.by(Filesystem, 'backingId', volumeId).some(({ size }) => size !== undefined);
}
