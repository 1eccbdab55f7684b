import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/node-offline',
  title: 'Pacemaker reports an offline or unclean node',
  severity: 'warning',
  remedy:
    'Check that the node runs Corosync and Pacemaker and reaches the other nodes. If it is unclean, fence it. Then import the files again, or waive this finding.',
  sources: [{ title: 'Pacemaker Explained, Node Status' }],
  isObserved: true,
});
