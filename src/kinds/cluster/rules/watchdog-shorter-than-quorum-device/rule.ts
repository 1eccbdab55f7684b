import { formatNames } from '#core/rules/formatNames.ts';
import { Cluster, FenceDevice, QuorumDevice } from '../../model/elements.ts';
import { MAX_WATCHDOG_TIMEOUT } from '../../model/fenceDevice.ts';
import { isDiskless, quorumDeviceSyncTimeout, sbdTimings } from '../../model/sbdTimings.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { setWatchdog } from '#kinds/cluster/model/sbdTimings.ts';

export const rule = definePacemakerRule({
  id: 'cluster/watchdog-shorter-than-quorum-device',
  title: 'Watchdog timeout shorter than the quorum device timeout',
  severity: 'error',
  remedy:
    'Set the watchdog timeout to more than the sync_timeout of the quorum device (30 seconds by default), or lower sync_timeout and timeout in the extra Corosync options.',
  sources: [
    {
      title: 'corosync-qdevice(8), sync_timeout',
      url: 'https://manpages.debian.org/bookworm/corosync-qdevice/corosync-qdevice.8.en.html',
    },
    {
      title: 'SUSE Linux Enterprise High Availability 15, storage protection and SBD',
      url: 'https://documentation.suse.com/sle-ha/15-SP5/html/SLE-HA-all/cha-ha-storage-protect.html',
    },
  ],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.watchdogTimeout', 'fence-device.diskIds'],
  check(device, { index }) {
    const quorumDevices = index.by(QuorumDevice, 'clusterId', device.clusterId);
    if (!isDiskless(device) || quorumDevices.length === 0) return [];
    const { watchdog } = sbdTimings(device, index);
    const sync = quorumDeviceSyncTimeout(index.find(Cluster, device.clusterId));
    if (watchdog > sync) return [];
    const wanted = Math.ceil(sync) + 5;
    return [
      {
        message: `The watchdog of ${device.name} expires after ${watchdog} seconds, but ${formatNames(quorumDevices)} can take up to ${sync} seconds to respond.`,
        related: quorumDevices.map(({ id }) => id).sort(),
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
