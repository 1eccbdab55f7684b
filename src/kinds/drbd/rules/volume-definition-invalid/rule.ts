import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'drbd/volume-definition-invalid',
  title: 'DRBD volume is defined inconsistently',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Define every volume for every host, with a device /dev/drbdN whose N is its minor number. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5), device' }],
});
