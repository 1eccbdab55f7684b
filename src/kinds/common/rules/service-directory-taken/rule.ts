import { defineConflictRule, describeConflict } from '#core/rules/defineConflictRule.ts';
import { SERVICE_DIRECTORIES } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/service-directory-taken',
  title: 'Directory of a service already in use',
  severity: 'error',
  remedy: 'Move the other mount or directory, or change the directories of the service.',
  sources: [{ title: 'mount(8), bind mounts' }],
  field: 'directories',
  claims: [SERVICE_DIRECTORIES],
  yieldsTo: ['common/service-setting-malformed', 'common/services-share-a-unit'],
  message: (service, conflicts) => `${describeConflict(service, conflicts)} One mount would hide the other.`,
});
