import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'common/host-name-differs',
  title: 'Host has different names in the imported files',
  severity: 'error',
  isObserved: true,
  remedy:
    'Use the output of uname -n as the name of the host in DRBD, Corosync and Pacemaker. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5), on' }, { title: 'Pacemaker Explained, Nodes' }],
});
