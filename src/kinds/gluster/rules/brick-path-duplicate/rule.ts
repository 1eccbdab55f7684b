import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { BRICK_DIRECTORY } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'gluster/brick-path-duplicate',
  title: 'Duplicate brick directory',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'volumeId',
  remedy: 'Assign a unique directory to each brick.',
  sources: [
    {
      title: 'Gluster docs, Brick naming conventions',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Brick-Naming-Conventions/',
    },
    { title: 'gluster(8), volume create' },
  ],
  field: 'path',
  claims: [BRICK_DIRECTORY],
  reports: ({ other, overlap }) => overlap === 'same' && other.type === BRICK_DIRECTORY,
  message: (brick, { names, index }) =>
    `${formatQualifiedName(brick, index)} uses ${brick.path}, which is also used by ${names} on the same server.`,
});
