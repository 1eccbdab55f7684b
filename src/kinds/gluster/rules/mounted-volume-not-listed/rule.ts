import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'gluster/mounted-volume-not-listed',
  title: 'Mounted volume is not in its pool',
  severity: 'warning',
  isObserved: true,
  remedy:
    'Correct the volume name in the mount, or import the output of gluster volume info for all volumes. Then import the files again, or waive this finding.',
  sources: [{ title: 'mount.glusterfs(8)' }],
});
