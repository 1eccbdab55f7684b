import type { ElementId } from '#core/model/element.ts';
import { formatNames, formatQualifiedName, joinNames } from '#core/rules/formatNames.ts';
import type { RuleContext } from '#core/rules/rule.ts';
import { Mount } from '#kinds/common/index.ts';
import { Cluster, type FenceDevice } from '../../model/elements.ts';
import { fenceAlternatives } from '../../model/fenceAlternatives.ts';
import { reservedDisks, usesReservations } from '../../model/fenceMethod.ts';
import { memberServers } from '../../model/memberServers.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { managedOn } from '../managedOn.ts';

export const rule = definePacemakerRule({
  id: 'cluster/storage-not-fenced',
  title: 'SCSI reservations do not cover all storage',
  severity: 'error',
  labSeverity: 'warning',
  effect: 'risks-data',
  remedy:
    'Add every LUN that the cluster writes to as a shared disk of the fence device. For other storage, use power fencing instead.',
  sources: [{ title: 'fence_scsi(8)' }, { title: 'Pacemaker Explained, Fence Devices' }],
  appliesTo: [Cluster],
  originFields: ['cluster.fencing', 'fence-device.diskIds'],
  check(cluster, context) {
    if (cluster.fencing === 'off') return [];
    const { index } = context;
    const devices = new Set<FenceDevice>();
    const exposed = new Set<ElementId>();
    for (const { id: serverId } of memberServers(index, cluster.id)) {
      for (const way of fenceAlternatives(cluster.id, serverId, index).filter((one) => one.every(usesReservations))) {
        const reserved = way.flatMap(reservedDisks);
        const open = writtenStorage(serverId, context).flatMap((id) => unreserved(id, reserved, context));
        for (const id of open) exposed.add(id);
        if (open.length > 0) way.forEach((device) => devices.add(device));
      }
    }
    if (exposed.size === 0) return [];
    const names = [...exposed].flatMap((id) => index.get(id) ?? []).map((one) => formatQualifiedName(one, index));
    return [
      {
        message: `A node that is fenced by ${formatNames([...devices])} stays powered on and can still write to ${joinNames(names.toSorted())} while another node takes over.`,
        related: [...exposed, ...[...devices].map(({ id }) => id)].sort(),
      },
    ];
  },
});

/** The storage of the resources that the cluster can run on the server. */
function writtenStorage(serverId: ElementId, { index, managed, paths }: RuleContext): readonly ElementId[] {
  return managedOn(serverId, managed)
    .flatMap(({ elementIds }) => elementIds)
    .flatMap((id) => index.find(Mount, id)?.sourceId ?? id)
    .filter((id) => paths.reaches(id).length > 0);
}

/** The bottom-level storage elements under `storageId` that no SCSI reservation protects. */
function unreserved(storageId: ElementId, reserved: readonly ElementId[], context: RuleContext): readonly ElementId[] {
  if (reserved.includes(storageId)) return [];
  const below = context.paths.restsOn(storageId);
  return below.length === 0 ? [storageId] : below.flatMap((id) => unreserved(id, reserved, context));
}
