import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/quorum-lost',
  title: 'Pacemaker reports a partition without quorum',
  severity: 'warning',
  effect: 'prevents-failover',
  remedy:
    'Start the missing nodes or the quorum device, or repair the Corosync links, and check the votes with corosync-quorumtool. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Pacemaker Explained, Cluster Options: no-quorum-policy' }],
  isObserved: true,
});
