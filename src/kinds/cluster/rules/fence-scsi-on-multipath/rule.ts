import { patchElement } from '#core/edits/edit.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { FenceDevice } from '../../model/elements.ts';
import { reservedDisks } from '../../model/fenceMethod.ts';
import { reservationProblems } from '../../model/reservationProblems.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-scsi-on-multipath',
  title: 'SCSI reservations by fence_scsi on a multipath LUN',
  severity: 'warning',
  remedy: 'Use fence_mpath for multipath LUNs.',
  sources: [
    {
      title: 'fence-agents, fence_scsi: register_dev',
      url: 'https://github.com/ClusterLabs/fence-agents/blob/main/agents/scsi/fence_scsi.py',
    },
    { title: 'multipath.conf(5), reservation_key' },
  ],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.diskIds'],
  check(device, { index, paths }) {
    if (device.agent !== 'fence_scsi') return [];
    const diskIds = reservedDisks(device).filter((diskId) =>
      device.targetIds.some((serverId) => paths.systemPath(diskId, serverId)?.scsi?.isMultipath),
    );
    if (diskIds.length === 0) return [];
    // fence_scsi and fence_mpath take different parameters.
    const isSafe =
      (device.parameters ?? []).length === 0 &&
      reservationProblems({ ...device, agent: 'fence_mpath' }, paths).length === 0;
    return [
      {
        message: `${device.name} uses fence_scsi on ${formatNames(diskIds.map((id) => index.get(id)))} with multipath. A path that is missing when a node is unfenced is not registered later, and writes over it fail.`,
        related: diskIds,
        fix: isSafe
          ? {
              label: `Use fence_mpath for ${device.name}`,
              edit: (design) => patchElement(design, device.id, { agent: 'fence_mpath' }),
            }
          : undefined,
      },
    ];
  },
});
