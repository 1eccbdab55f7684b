import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/action-failed',
  title: 'Pacemaker reports a failed action',
  severity: 'warning',
  remedy:
    'Find the cause in the log of the node, correct it, and run crm_resource --cleanup. Then import the files again, or mark the faults as repaired.',
  sources: [
    { title: 'Pacemaker Administration, OCF Return Codes' },
    { title: 'Pacemaker Explained, Resource Operations' },
  ],
  isObserved: true,
});
