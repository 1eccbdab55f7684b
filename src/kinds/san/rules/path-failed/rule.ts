import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'san/path-failed',
  title: 'Multipath reports a failed path',
  severity: 'warning',
  effect: 'risks-data',
  isObserved: true,
  remedy:
    'Repair the path, and check it with multipath -ll. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'multipath(8)' }],
});
