import { isA } from '#core/model/element.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { FloatingAddress, Mount, Service, otherSoftwareOf } from '#kinds/common/index.ts';
import { FenceDevice, Member } from '../../model/elements.ts';

export const rule = defineRule<FenceDevice | FloatingAddress>({
  id: 'cluster/target-in-other-cluster',
  title: 'Fence device or virtual IP address points into another cluster',
  severity: 'warning',
  remedy: 'Select a node or service of its own cluster, or move it to the other cluster.',
  sources: [{ title: 'pacemaker-fenced(7), pcmk_host_list' }],
  appliesTo: [FenceDevice, FloatingAddress],
  check(element, { index }) {
    if (element.clusterId === undefined || otherSoftwareOf(element, index)) return [];
    const isDevice = isA(FenceDevice, element);
    const followed = isDevice
      ? undefined
      : (index.find(Mount, element.followsId) ?? index.find(Service, element.followsId));
    const foreign = (isDevice ? element.targetIds : followed ? [followed.serverId] : []).filter((id) => {
      const memberships = index.by(Member, 'serverId', id);
      return memberships.length > 0 && memberships.every(({ clusterId }) => clusterId !== element.clusterId);
    });
    if (foreign.length === 0) return [];
    const [own, names] = [formatName(index, element.clusterId), formatNames(foreign.map((id) => index.get(id)))];
    const effect = isDevice
      ? `targets ${names} in another cluster. The bundle leaves that out`
      : `follows ${followed?.name} on ${names}. The bundle adds it to that other cluster`;
    return [
      {
        message: `${element.name} belongs to ${own}, but ${effect}.`,
        related: foreign,
        field: isDevice ? 'targetIds' : 'followsId',
      },
    ];
  },
});
