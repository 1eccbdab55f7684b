import { Cluster, FenceDevice, QuorumDevice } from '../../model/elements.ts';
import { isDiskless } from '../../model/sbdTimings.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/sbd-without-disk',
  title: 'Diskless SBD in a two-node cluster',
  severity: 'error',
  remedy: 'Add one or three SBD disks that all nodes can access, or add a quorum device or a third node.',
  sources: [
    { title: 'sbd(8)', url: 'https://manpages.debian.org/bookworm/sbd/sbd.8.en.html' },
    {
      title: 'SUSE Linux Enterprise High Availability 15, storage protection and SBD',
      url: 'https://documentation.suse.com/sle-ha/15-SP5/html/SLE-HA-all/cha-ha-storage-protect.html',
    },
  ],
  field: 'diskIds',
  appliesTo: [FenceDevice],
  originFields: ['fence-device.diskIds', 'member.votes'],
  check(device, { index }) {
    const cluster = index.find(Cluster, device.clusterId);
    if (!isDiskless(device) || cluster?.fencing !== 'on') return [];
    const members = membersByName(device.clusterId, index);
    if (members.length > 2 || index.by(QuorumDevice, 'clusterId', device.clusterId).length > 0) return [];
    return [
      {
        message: `${device.name} has no disk, and ${cluster.name} has too few votes for an isolated node to self-fence.`,
        related: [cluster.id],
      },
    ];
  },
});
