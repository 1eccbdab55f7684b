import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'common/file-omits-own-host',
  title: 'File does not list the host that it came from',
  severity: 'warning',
  remedy:
    'Use the output of uname -n in the on section of DRBD, and an address of the host in the node list of Corosync. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5), on' }, { title: 'corosync.conf(5), nodelist' }],
  isObserved: true,
});
