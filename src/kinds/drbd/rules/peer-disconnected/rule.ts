import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'drbd/peer-disconnected',
  title: 'DRBD reports a disconnected peer',
  severity: 'warning',
  effect: 'prevents-failover',
  remedy:
    'Read the kernel log of both hosts. After a split brain, discard the changes of one host. Otherwise repair the link and run drbdadm connect. Then import the files again, or mark the faults as repaired.',
  sources: [
    { title: "DRBD 9 User's Guide, Connection States" },
    { title: "DRBD 9 User's Guide, Manual Split Brain Recovery" },
  ],
  isObserved: true,
});
