import { Cluster, QuorumDevice } from '../../model/elements.ts';
import { quorumDeviceSyncTimeout, quorumDeviceTimeout } from '../../model/sbdTimings.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/quorum-device-sync-too-short',
  title: 'Quorum device sync_timeout not longer than its timeout',
  severity: 'warning',
  remedy:
    'In the extra Corosync options of the quorum device, set sync_timeout to three times timeout, as in the defaults.',
  sources: [
    { title: 'corosync-qdevice(8), timeout and sync_timeout' },
    { title: 'ClusterLabs/sbd, pull request 76', url: 'https://github.com/ClusterLabs/sbd/pull/76' },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.extraCorosyncOptions'],
  check(cluster, { index }) {
    const [sync, timeout] = [quorumDeviceSyncTimeout(cluster), quorumDeviceTimeout(cluster)];
    if (sync > timeout || index.by(QuorumDevice, 'clusterId', cluster.id).length === 0) return [];
    return [
      {
        message: `${cluster.name} waits ${sync} seconds for its quorum device (sync_timeout), but the device can need ${timeout} seconds or more to detect a lost node (timeout). The remaining nodes can lose quorum in between.`,
      },
    ];
  },
});
