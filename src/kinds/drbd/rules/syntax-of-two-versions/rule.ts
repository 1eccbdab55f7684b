import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'drbd/syntax-of-two-versions',
  title: 'Resource mixes the syntax of DRBD 8.4 and 9',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Move the fencing policy to the net section for DRBD 9. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5), fencing' }],
});
