import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/quorum-lost',
  title: 'Pacemaker reports a partition without quorum',
  severity: 'warning',
  remedy:
    'Start the missing nodes or the quorum device, or repair the Corosync links, and check the votes with corosync-quorumtool. Then import the files again, or waive this finding.',
  sources: [{ title: 'Pacemaker Explained, Cluster Options: no-quorum-policy' }],
  isObserved: true,
});
