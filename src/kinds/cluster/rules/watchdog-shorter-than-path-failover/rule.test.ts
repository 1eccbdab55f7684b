import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sbdDisklessDesign, sbdOnLunDesign } from '#tests/support/fencingDesigns.ts';
import { rule } from './rule.ts';

const timed = (watchdogTimeout: number | undefined, array: Record<string, unknown>) =>
  change(sbdOnLunDesign, { sbd: { watchdogTimeout }, 'san-array': array });

ruleCases(rule, {
  bad: {
    'as long as the controller failover': {
      design: timed(30, { failoverSeconds: 30 }),
      reports: ['sbd'],
      message: /after 30 seconds.*for 30 seconds/,
      fixable: true,
    },
    'the default timeout': { design: timed(undefined, { failoverSeconds: 30 }), reports: ['sbd'], fixable: true },
    'shorter than the path timeouts': {
      design: timed(10, { failoverSeconds: 5 }),
      reports: ['sbd'],
      message: /for 15 seconds/,
    },
    'a lost path is detected only by TCP': {
      design: timed(120, { noopInterval: 0 }),
      reports: ['sbd'],
      fixable: false,
    },
    'a failover that the longest timeout just covers': {
      design: timed(30, { failoverSeconds: 590 }),
      reports: ['sbd'],
      fixable: true,
    },
  },
  good: {
    'longer than the failover': timed(31, { failoverSeconds: 30 }),
    'no multipath': timed(5, { multipath: 'off' }),
    'no disks': change(sbdDisklessDesign, { sbd: { watchdogTimeout: 5 } }),
    'disks left over from another agent': change(timed(5, {}), { sbd: { agent: 'fence_kdump' } }),
  },
});
