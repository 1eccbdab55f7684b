import { defineFileRule } from '../../../../core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/two-node-setting-wrong',
  title: 'two_node does not match the cluster',
  severity: 'error',
  remedy:
    'Set two_node: 1 only in a cluster of exactly two nodes that has no quorum device. Then import the files again, or waive this finding.',
  sources: [{ title: 'votequorum(5), two_node' }],
});
