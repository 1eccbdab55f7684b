import type { DesignIndex } from '#core/model/designIndex.ts';
import { printSize } from '#core/model/size.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { deviceSize, metadataPeers, sizeOf } from '../../model/deviceSize.ts';
import { Replica } from '../../model/elements.ts';
import { metadataSize, SLOT_SIZE } from '../../model/metadataSize.ts';

/** The smallest metadata device that the kernel accepts, in bytes (drbdsetup(8): meta device too small). */
const LEAST = 1024 ** 2;

export const rule = defineRule({
  id: 'drbd/metadata-disk-too-small',
  title: 'Metadata device too small',
  severity: 'error',
  effect: 'risks-data',
  affects: 'resourceId',
  remedy: 'Use a metadata device that is large enough for the volume, and at least 1 MiB.',
  sources: [
    {
      title: "DRBD user's guide, external metadata",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-external-meta-data',
    },
    {
      title: "DRBD user's guide, estimating metadata size",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-meta-data-size',
    },
    { title: 'drbd.conf(5), meta-disk' },
  ],
  field: 'disks',
  appliesTo: [Replica],
  check(replica, { index }) {
    if (replica.role === 'tie-breaker') return [];
    return replica.disks.flatMap((share) => {
      const { metaId } = share;
      const size = sizeOf(metaId, index);
      const needed = neededFor(share, index);
      if (metaId === undefined || size === undefined || size >= needed) return [];
      return [
        {
          message: `The metadata of ${replica.name} requires ${printSize(needed)}, but ${formatName(index, metaId)} has only ${printSize(size)}.`,
          related: [metaId],
        },
      ];
    });
  },
});

/** The required metadata device size in bytes. With an index, all slots up to that index; otherwise, what the volume needs. */
function neededFor({ volumeId, metaIndex }: Replica['disks'][number], index: DesignIndex): number {
  if (metaIndex !== undefined) return SLOT_SIZE * (metaIndex + 1);
  const device = deviceSize(volumeId, index);
  return device === undefined ? LEAST : Math.max(LEAST, metadataSize(device, metadataPeers(volumeId, index)));
}
