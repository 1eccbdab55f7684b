import { claimsOn } from '#core/claims/allocate.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import type { RuleContext } from '#core/rules/rule.ts';
import { FloatingAddress, IP_ADDRESSES, stackOf } from '#kinds/common/index.ts';
import { FenceDevice } from '../../model/elements.ts';
import { memberServers } from '../../model/memberServers.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/sbd-disk-depends-on-cluster',
  title: 'SBD disk depends on the cluster that it fences',
  severity: 'error',
  effect: 'fakes-fencing',
  remedy: 'Use a LUN of a storage system outside the cluster, or SBD without disks and a third vote.',
  sources: [
    { title: 'SUSE Linux Enterprise High Availability 15, storage protection and SBD: requirements' },
    { title: 'sbd(8)' },
  ],
  field: 'diskIds',
  isInvariant: true,
  yieldsTo: ['cluster/sbd-disk-out-of-reach'],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.diskIds'],
  check(device, context) {
    if (device.agent !== 'fence_sbd') return [];
    return (device.diskIds ?? []).flatMap((id) => {
      const disk = context.index.get(id);
      const reason = disk && whyDependent(disk, device.clusterId, context);
      return reason
        ? {
            message: `${device.name} uses ${disk.name} as an SBD disk, but it ${reason}. SBD must work before the cluster starts, and while it is split.`,
            related: [id],
          }
        : [];
    });
  },
});

function whyDependent(disk: ElementBase, clusterId: ElementId, { index, paths }: RuleContext): string | undefined {
  if (paths.needs(disk.id).some(({ action }) => action === 'promote'))
    return 'is replicated by DRBD, and can be opened only where it is promoted';
  const keepers = new Set(stackOf([disk.id], paths).flatMap((storage) => index.parentOf(storage) ?? []));
  const nodes = memberServers(index, clusterId).filter((server) => keepers.has(server));
  if (nodes.length > 0) return `is stored on ${formatNames(nodes)}`;
  const portals = index
    .by(FloatingAddress, 'clusterId', clusterId)
    .filter(({ ip }) =>
      claimsOn(index, { namespace: IP_ADDRESSES }, ip).some(({ element }) =>
        keepers.has(index.parentOf(element) ?? element),
      ),
    );
  return portals.length > 0 ? `is served by the cluster itself, at ${formatNames(portals)}` : undefined;
}
