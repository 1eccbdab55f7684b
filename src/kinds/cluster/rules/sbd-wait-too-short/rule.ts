import { FenceDevice } from '../../model/elements.ts';
import { sbdTimings } from '../../model/sbdTimings.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { setWatchdog } from '#kinds/cluster/model/sbdTimings.ts';

export const rule = definePacemakerRule({
  id: 'cluster/sbd-wait-too-short',
  title: 'SBD wait time not longer than the watchdog timeout',
  severity: 'error',
  effect: 'risks-data',
  affects: 'clusterId',
  remedy: 'Set the SBD wait time to twice the watchdog timeout, or leave it empty.',
  sources: [{ title: 'sbd(8), -4' }, { title: 'Pacemaker Explained, stonith-watchdog-timeout' }],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.sbdWait', 'fence-device.watchdogTimeout'],
  check(device, { index }) {
    if (device.agent !== 'fence_sbd') return [];
    const { watchdog, wait } = sbdTimings(device, index);
    if (wait > watchdog) return [];
    return [
      {
        message: `${device.name} counts a node as fenced after ${wait} seconds, but its watchdog expires after ${watchdog} seconds. The node can still be running at that time.`,
        fix: {
          label: `Set the SBD wait time of ${device.name} to ${2 * watchdog} seconds`,
          edit: setWatchdog(device, watchdog, index),
        },
      },
    ];
  },
});
