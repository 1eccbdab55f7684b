import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: 'drbd/disk-not-up-to-date',
  title: 'DRBD reports a disk that is not up to date',
  severity: 'warning',
  effect: 'prevents-failover',
  remedy:
    'Attach the backing device, connect the peers, and wait until all disks are UpToDate. A new resource needs its initial synchronization. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: "DRBD 9 User's Guide, Disk States" }],
  isObserved: true,
});
