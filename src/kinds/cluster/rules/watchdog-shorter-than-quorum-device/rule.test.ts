import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sbdDisklessDesign, sbdOnLunDesign, sbdWithQuorumDeviceDesign } from '#tests/support/fencingDesigns.ts';
import { rule } from './rule.ts';

const waits = (watchdogTimeout: number) => ({ sbd: { watchdogTimeout } });
const syncsIn = (seconds: number) =>
  change(sbdWithQuorumDeviceDesign, {
    ...waits(10),
    'cluster-kolab': {
      extraCorosyncOptions: [{ section: 'quorum.device', name: 'sync_timeout', value: `${seconds}000` }],
    },
  });

ruleCases(rule, {
  bad: {
    'ten seconds': {
      design: change(sbdWithQuorumDeviceDesign, waits(10)),
      reports: ['sbd'],
      message: /after 10 seconds, but .* up to 30 seconds/,
      fixable: true,
    },
    'just as long': { design: change(sbdWithQuorumDeviceDesign, waits(30)), reports: ['sbd'] },
    'a sync_timeout that the longest timeout just covers': { design: syncsIn(595), reports: ['sbd'], fixable: true },
    'a longer sync_timeout': { design: syncsIn(596), reports: ['sbd'], fixable: false },
  },
  good: {
    'a little longer': change(sbdWithQuorumDeviceDesign, waits(31)),
    'not told': sbdWithQuorumDeviceDesign,
    'no quorum device': change(sbdDisklessDesign, waits(10)),
    'disks decide': change(sbdOnLunDesign, waits(10)),
  },
});
