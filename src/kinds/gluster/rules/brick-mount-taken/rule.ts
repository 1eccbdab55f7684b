import type { ElementBase } from '#core/model/element.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatName, formatNames, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import { candidateServersOf, Mount } from '#kinds/common/index.ts';
import { Brick } from '../../model/elements.ts';
import { mountPointOf } from '../../model/mountPointOf.ts';
import { pathsAbove } from '../pathsAbove.ts';

export const rule = defineRule({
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
  appliesTo: [Brick],
  originFields: ['disk.device'],
  check(brick, { index }) {
    const mountPoint = mountPointOf(brick, index);
    if (mountPoint === '') return [];
    const at = (mountsAt(index).get(`${brick.serverId} ${mountPoint}`) ?? []).slice(0, MAX_NAMED);
    const inside = (mountsInside(index).get(`${brick.serverId} ${brick.path}`) ?? []).slice(0, MAX_NAMED);
    const bricks = findSharers(brick, index).filter(({ backingId }) => backingId !== brick.backingId);
    const place = `${formatQualifiedName(brick, index)} on ${formatName(index, brick.serverId)}`;
    return [
      ...report(
        [...at, ...bricks],
        (names) => `The disk of ${place} shares the mount point ${mountPoint} with ${names}.`,
      ),
      ...report(inside, (names) => `The mount point of ${names} is inside ${place}, at or below ${brick.path}.`),
    ];
  },
});

function report(rivals: readonly ElementBase[], say: (names: string) => string): readonly Violation[] {
  return rivals.length === 0 ? [] : [{ message: say(formatNames(rivals)), related: rivals.map(({ id }) => id) }];
}

/** The maximum number of mounts named, which keeps the check linear when all share one path. */
const MAX_NAMED = 8;

const mountsAt = elementsByKey(Mount, (mount) =>
  candidateServersOf(mount).map((serverId) => `${serverId} ${mount.path}`),
);

/** Indexes each mount by server and path, under its own path and every parent directory. */
const mountsInside = elementsByKey(Mount, (mount) =>
  candidateServersOf(mount).flatMap((serverId) =>
    [...pathsAbove(mount.path), mount.path].map((path) => `${serverId} ${path}`),
  ),
);

const findSharers = findDuplicates(Brick, (brick, index) => {
  const mountPoint = mountPointOf(brick, index);
  return mountPoint === '' ? [] : [`${brick.serverId} ${mountPoint}`];
});
