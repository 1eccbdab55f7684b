import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { Address } from '#kinds/common/index.ts';

export const rule = defineFileRule({
  id: 'drbd/address-not-on-host',
  title: 'Replication address is not on its host',
  severity: 'error',
  effect: 'starts-down',
  isObserved: true,
  remedy:
    'Use an address that the host has, or configure the address on an interface. Then import the files again, or waive this finding.',
  sources: [{ title: 'drbd.conf(5), address' }],
  effectOf: ({ id }, { message }, { index }) => ({
    type: 'starts-down',
    elementIds: index.by(Address, 'serverId', id).flatMap((one) => (message.includes(` ${one.ip} `) ? one.id : [])),
  }),
});
