import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/mount-also-in-fstab',
  title: 'Cluster mount is also in fstab',
  severity: 'warning',
  isObserved: true,
  remedy:
    'Remove the entry from fstab, or give it the option noauto. Then import the files again, or waive this finding.',
  sources: [{ title: 'fstab(5)' }, { title: 'ocf_heartbeat_Filesystem(7)' }],
});
