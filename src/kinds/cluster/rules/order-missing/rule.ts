import { defineFileRule } from '../../../../core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/order-missing',
  title: 'Filesystem is not ordered after its dependency',
  severity: 'error',
  remedy:
    'Add a mandatory order that starts the filesystem after the promotion of DRBD, and after the lock manager if it uses one. Then import the files again, or waive this finding.',
  sources: [
    { title: "DRBD user's guide, Integrating DRBD with Pacemaker clusters" },
    { title: 'Pacemaker Explained, Resource Constraints' },
  ],
});
