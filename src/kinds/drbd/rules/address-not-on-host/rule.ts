import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'drbd/address-not-on-host',
  title: 'Replication address is not on its host',
  severity: 'error',
  isObserved: true,
  remedy:
    'Use an address that the host has, or configure the address on an interface. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5), address' }],
});
