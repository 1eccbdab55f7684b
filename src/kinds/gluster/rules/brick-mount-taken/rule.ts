import { isA } from '#core/model/element.ts';
import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName, formatQualifiedName } from '#core/rules/formatNames.ts';
import { BRICK_DIRECTORY, BRICK_MOUNT_POINT } from '../../model/claims.ts';
import { Brick } from '../../model/elements.ts';

export const rule = defineConflictRule({
  id: 'gluster/brick-mount-taken',
  title: 'Mount conflicts with a brick',
  severity: 'error',
  remedy: 'Use a separate mount point for the disk of each brick, and do not mount anything inside a brick.',
  sources: [
    {
      title: 'Gluster docs, Brick naming conventions',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Brick-Naming-Conventions/',
    },
    { title: 'fstab(5), the second field' },
  ],
  field: 'mountPoint',
  claims: [BRICK_MOUNT_POINT, BRICK_DIRECTORY],
  originFields: ['disk.device'],
  // Other rules report the directory of a brick at or in that of another.
  reports: ({ own, other, overlap }) =>
    own.type === BRICK_MOUNT_POINT
      ? other.type !== BRICK_DIRECTORY
      : overlap !== 'inside' && !isA(Brick, other.element),
  message(brick, { all: [{ own, overlap }], names, index }) {
    const place = `${formatQualifiedName(brick, index)} on ${formatName(index, brick.serverId)}`;
    if (own.type === BRICK_DIRECTORY)
      return `The mount point of ${names} is inside ${place}, at or below ${brick.path}.`;
    return overlap === 'same'
      ? `The disk of ${place} shares the mount point ${own.text} with ${names}.`
      : `The disk of ${place} is mounted at ${own.text}, which the later mount of ${names} hides.`;
  },
});
