import { formatNames } from '#core/rules/formatNames.ts';
import { FenceDevice } from '../../model/elements.ts';
import { MAX_WATCHDOG_TIMEOUT } from '../../model/fenceDevice.ts';
import { sbdTimings } from '../../model/sbdTimings.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { setWatchdog } from '#kinds/cluster/model/sbdTimings.ts';

/** The seconds added to the longest I/O stall to get the suggested watchdog timeout. */
const MARGIN = 10;

export const rule = definePacemakerRule({
  id: 'cluster/watchdog-shorter-than-path-failover',
  title: 'SBD watchdog timeout shorter than a path failover',
  severity: 'warning',
  remedy:
    'Set the watchdog timeout to more than the failover time of the SBD disks, or shorten the path timeouts of the array.',
  sources: [
    { title: 'sbd(8), -1 and -4' },
    {
      title: 'SUSE Linux Enterprise High Availability 15, storage protection and SBD',
      url: 'https://documentation.suse.com/sle-ha/15-SP5/html/SLE-HA-all/cha-ha-storage-protect.html',
    },
  ],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.watchdogTimeout'],
  check(device, { index, paths }) {
    if (device.agent !== 'fence_sbd') return [];
    const { watchdog } = sbdTimings(device, index);
    const stallOf = (diskId: string): number =>
      Math.max(0, ...device.targetIds.map((id) => paths.systemPath(diskId, id)?.loss?.failoverStall ?? 0));
    const slow = (device.diskIds ?? []).filter((id) => stallOf(id) >= watchdog).toSorted();
    if (slow.length === 0) return [];
    const stall = Math.max(...slow.map(stallOf));
    const wanted = stall + MARGIN;
    return [
      {
        message: `The watchdog of ${device.name} expires after ${watchdog} seconds, but a path or controller failover can stall ${formatNames(slow.map((id) => index.get(id)))} for ${stall} seconds. Nodes can be reset during the failover.`,
        related: slow,
        fix:
          wanted > MAX_WATCHDOG_TIMEOUT
            ? undefined
            : {
                label: `Set the watchdog timeout of ${device.name} to ${wanted} seconds`,
                edit: setWatchdog(device, wanted, index),
              },
      },
    ];
  },
});
