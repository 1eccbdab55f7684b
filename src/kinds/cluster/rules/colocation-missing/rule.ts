import { defineFileRule } from '../../../../core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'cluster/colocation-missing',
  title: 'Filesystem is not colocated with the DRBD primary',
  severity: 'error',
  remedy:
    'Add a colocation with the score INFINITY between the filesystem, or its group, and the promoted role of the DRBD clone. Then import the files again, or waive this finding.',
  sources: [
    { title: "DRBD user's guide, Integrating DRBD with Pacemaker clusters" },
    { title: 'Pacemaker Explained, Resource Constraints' },
  ],
});
