import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/corosync-node-incomplete',
  title: 'Corosync node lacks a link address',
  severity: 'error',
  effect: 'prevents-start',
  affects: 'clusterId',
  remedy:
    'Give every node an address for each link that the other nodes have. Then import the files again, or waive this finding.',
  sources: [{ title: 'corosync.conf(5), nodelist' }],
});
