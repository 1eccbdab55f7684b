import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { RESOURCE_NAME } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'drbd/resource-name-duplicate',
  title: 'Duplicate DRBD resource name',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Assign a unique name to each resource.',
  sources: [{ title: 'drbd.conf(5), resource' }],
  field: 'resourceName',
  claims: [RESOURCE_NAME],
  scope: 'design',
  message: ({ name, resourceName }, { names }) =>
    `${name} has the resource name ${resourceName} in drbd.conf, which is also used by ${names}.`,
});
