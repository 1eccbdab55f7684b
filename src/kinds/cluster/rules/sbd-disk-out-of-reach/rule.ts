import { formatName, formatQualifiedName } from '#core/rules/formatNames.ts';
import { FenceDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/sbd-disk-out-of-reach',
  title: 'SBD disk is not accessible from all nodes',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy:
    'Use a disk that all nodes access by the same path, such as a LUN that has an alias and is mapped to all of them.',
  sources: [
    { title: 'sbd(8)', url: 'https://manpages.debian.org/bookworm/sbd/sbd.8.en.html' },
    {
      title: 'SUSE Linux Enterprise High Availability 15, storage protection and SBD',
      url: 'https://documentation.suse.com/sle-ha/15-SP5/html/SLE-HA-all/cha-ha-storage-protect.html',
    },
  ],
  field: 'diskIds',
  appliesTo: [FenceDevice],
  originFields: ['fence-device.diskIds'],
  check(device, { index, paths }) {
    if (device.agent !== 'fence_sbd') return [];
    const members = membersByName(device.clusterId, index);
    return (device.diskIds ?? []).flatMap((diskId) => {
      const disk = index.get(diskId);
      const reach = members.map(({ serverId }) => ({
        serverId,
        path: paths.reaches(diskId).includes(serverId) ? paths.systemPath(diskId, serverId)?.device : undefined,
      }));
      const without = reach.find(({ path }) => path === undefined);
      const differs = new Set(reach.map(({ path }) => path)).size > 1;
      if (!disk || (!without && !differs)) return [];
      const message = without
        ? `${formatName(index, without.serverId)} cannot access ${formatQualifiedName(disk, index)}, which ${device.name} uses as an SBD disk.`
        : `${formatQualifiedName(disk, index)}, which ${device.name} uses as an SBD disk, does not have the same path on all nodes.`;
      return [{ message, related: [diskId, ...members.map(({ serverId }) => serverId)] }];
    });
  },
});
