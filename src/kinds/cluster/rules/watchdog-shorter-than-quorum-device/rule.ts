import { patchElement } from '../../../../core/edits/edit.ts';
import { formatNames } from '../../../../core/rules/formatNames.ts';
import { FenceDevice, QuorumDevice } from '../../model/elements.ts';
import { isDiskless, QUORUM_DEVICE_SYNC } from '../../model/sbdTimings.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/watchdog-shorter-than-quorum-device',
  title: 'Watchdog timeout shorter than the quorum device timeout',
  severity: 'error',
  remedy: 'Set the watchdog timeout to more than 30 seconds, or leave it empty.',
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
  reads: ['fence-device.watchdogTimeout'],
  check(device, { index }) {
    const { watchdogTimeout } = device;
    const quorumDevices = index.by(QuorumDevice, 'clusterId', device.clusterId);
    if (!isDiskless(device) || quorumDevices.length === 0 || watchdogTimeout === undefined) return [];
    if (watchdogTimeout > QUORUM_DEVICE_SYNC) return [];
    const wanted = QUORUM_DEVICE_SYNC + 5;
    return [
      {
        message: `The watchdog of ${device.name} expires after ${watchdogTimeout} seconds, but ${formatNames(quorumDevices)} can take up to ${QUORUM_DEVICE_SYNC} seconds to respond.`,
        related: quorumDevices.map(({ id }) => id).sort(),
        fix: {
          label: `Set the watchdog timeout of ${device.name} to ${wanted} seconds`,
          edit: (design) => patchElement(design, device.id, { watchdogTimeout: wanted }),
        },
      },
    ];
  },
});
