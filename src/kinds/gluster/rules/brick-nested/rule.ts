import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName, formatQualifiedName } from '#core/rules/formatNames.ts';
import { BRICK_DIRECTORY } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'gluster/brick-nested',
  title: 'Brick nested inside another brick',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'volumeId',
  remedy: 'Move the brick to a directory outside all other bricks.',
  sources: [
    { title: 'glusterd 10, error "Brick may be containing or be contained by an existing brick"' },
    { title: 'gluster(8), volume create' },
  ],
  field: 'path',
  claims: [BRICK_DIRECTORY],
  reports: ({ other, overlap }) => overlap === 'inside' && other.type === BRICK_DIRECTORY,
  message: (brick, { names, index }) =>
    `${formatQualifiedName(brick, index)} at ${brick.path} on ${formatName(index, brick.serverId)} is inside ${names}. glusterd rejects nested bricks.`,
});
