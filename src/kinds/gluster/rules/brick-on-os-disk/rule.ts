import { formatName, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk } from '#kinds/common/index.ts';
import { Brick } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/brick-on-os-disk',
  title: 'Brick on the OS disk',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'volumeId',
  remedy: 'Use a dedicated disk or logical volume for the brick.',
  sources: [
    {
      title: 'Gluster docs, Formatting and mounting bricks',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/formatting-and-mounting-bricks/',
    },
    { title: 'gluster(8), volume create' },
  ],
  field: 'backingId',
  appliesTo: [Brick],
  check(brick, { index }) {
    const disk = index.find(Disk, brick.backingId);
    if (disk?.purpose !== 'os') return [];
    return [
      {
        message: `${formatQualifiedName(brick, index)} is on ${disk.name}, which holds the operating system of ${formatName(index, disk.serverId)}.`,
        related: [disk.id],
      },
    ];
  },
});
