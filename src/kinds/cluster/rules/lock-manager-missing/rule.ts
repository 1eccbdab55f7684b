import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/lock-manager-missing',
  title: 'Shared storage without its lock manager',
  severity: 'error',
  effect: 'risks-data',
  remedy:
    'Add a clone of ocf:pacemaker:controld, and for a shared volume group one of lvmlockd, and order the filesystem after them. Then import the files again, or waive this finding.',
  sources: [{ title: 'dlm_controld(8)' }, { title: 'Clusters from Scratch, Convert Storage to Active/Active' }],
});
