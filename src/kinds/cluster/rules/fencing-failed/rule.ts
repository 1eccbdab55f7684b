import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/fencing-failed',
  title: 'Pacemaker reports failed fencing',
  severity: 'warning',
  effect: 'prevents-failover',
  remedy:
    'Check the address, the credentials and the host list of the fence device, test it, and run stonith_admin --cleanup --history NODE. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Pacemaker Explained, Fencing' }],
  isObserved: true,
});
