import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'drbd/io-blocked',
  title: 'DRBD reports lost quorum or suspended I/O',
  severity: 'warning',
  effect: 'prevents-failover',
  remedy:
    'Reconnect the peers until the host has quorum and up-to-date data. If I/O is suspended for fencing, check the fence-peer handler. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'drbd.conf(5), on-no-quorum, on-no-data-accessible and fencing' }],
  isObserved: true,
});
