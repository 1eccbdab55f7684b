import { defineRule } from '#core/rules/rule.ts';
import { Disk, formatBytes } from '#kinds/common/index.ts';
import { Replica, Volume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/replica-size-mismatch',
  title: 'Backing disks differ in size',
  severity: 'warning',
  remedy: 'Use backing disks of the same size for all replicas.',
  risk: 'Only the size of the smallest disk can be used.',
  sources: [
    {
      title: "DRBD user's guide, preparing your lower-level storage",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-storage',
    },
    {
      title: "DRBD user's guide, dealing with permanent node failure",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-perm-node-failure',
    },
  ],
  appliesTo: [Volume],
  check(volume, { index }) {
    const disks = index
      .by(Replica, 'resourceId', volume.resourceId)
      .flatMap((replica) => replica.disks.filter(({ volumeId }) => volumeId === volume.id))
      .flatMap(({ backingId }) => index.find(Disk, backingId) ?? []);
    const sizes = disks.flatMap(({ size }) => size ?? []);
    if (new Set(sizes).size < 2) return [];
    const lost = Math.max(...sizes) - Math.min(...sizes);
    return [
      {
        message: `The backing disks of ${volume.name} differ in size. The volume is limited to the smallest, which leaves ${formatBytes(lost)} of the largest unused.`,
        related: disks.map(({ id }) => id),
      },
    ];
  },
});
