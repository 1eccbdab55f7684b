import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { LUN_VOLUME_GROUP } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/volume-group-duplicate',
  title: 'Duplicate volume group name on a LUN',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Use different names for the volume groups that one server sees.',
  sources: [{ title: 'vgcreate(8)' }, { title: 'lvmsystemid(7)' }],
  field: 'volumeGroup',
  claims: [LUN_VOLUME_GROUP],
  scope: 'design',
  message: ({ name, volumeGroup }, { names, others }) =>
    `${name} contains the volume group ${volumeGroup}, as ${others.length > 1 ? 'do' : 'does'} ${names}.`,
});
