import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Brick } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/brick-on-files',
  title: 'Brick placed on file storage',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'volumeId',
  remedy: 'Use a disk, logical volume or LUN for the brick.',
  sources: [
    {
      title: 'Gluster docs, Formatting and mounting bricks',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/formatting-and-mounting-bricks/',
    },
    { title: 'xattr(7), trusted extended attributes' },
  ],
  field: 'backingId',
  appliesTo: [Brick],
  check(brick, { index, onCycle, offerOf }) {
    const backing = index.get(brick.backingId);
    if (!backing || onCycle.has(backing.id) || offerOf(backing.id, brick.serverId).medium !== 'file') return [];
    return [
      {
        message: `${formatQualifiedName(brick, index)} is on ${backing.name}, which provides file storage, but a brick requires a block device.`,
        related: [backing.id],
      },
    ];
  },
});
