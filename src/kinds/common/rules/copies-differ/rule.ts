import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'common/copies-differ',
  title: 'Copies of a configuration file differ',
  severity: 'error',
  isObserved: true,
  remedy: 'Copy the correct file to all hosts. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5)' }, { title: 'corosync.conf(5)' }],
});
