import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/node-offline',
  title: 'Pacemaker reports an offline or unclean node',
  severity: 'warning',
  effect: 'prevents-failover',
  remedy:
    'Check that the node runs Corosync and Pacemaker and reaches the other nodes. If it is unclean, fence it. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Pacemaker Explained, Node Status' }],
  isObserved: true,
});
