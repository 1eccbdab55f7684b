import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'gluster/brick-offline',
  title: 'GlusterFS reports an offline brick',
  severity: 'warning',
  remedy:
    'Check the filesystem, the log and the firewall port of the brick, and start it with gluster volume start VOLUME force. Then import the files again, or waive this finding.',
  sources: [{ title: 'Gluster Administration Guide, Monitoring Workload: Displaying Volume Status' }],
  isObserved: true,
});
