import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { VOLUME_NAME } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'gluster/volume-name-duplicate',
  title: 'Duplicate GlusterFS volume name',
  severity: 'error',
  remedy: 'Assign a unique name to each volume in the pool.',
  sources: [{ title: 'gluster(8), volume create' }],
  field: 'volumeName',
  claims: [VOLUME_NAME],
});
