import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Replica, Volume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/minor-duplicate',
  title: 'Duplicate DRBD minor number',
  severity: 'error',
  remedy: 'Assign a unique minor number to each volume on a server.',
  sources: [{ title: 'drbd.conf(5), device' }],
  appliesTo: [Volume],
  originFields: ['drbd-volume.minor'],
  check(volume, { index }) {
    const others = findMinorSharers(volume, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${volume.name} uses /dev/drbd${volume.minor}, which is also used by ${formatNames(others)} on the same server.`,
        related: others.map(({ id }) => id),
        fix: {
          label: `Assign an unused minor number to ${volume.name}`,
          edit: takeFreeNumber({ type: Volume, element: volume, field: 'minor', least: 0, most: 1_048_575 }),
        },
      },
    ];
  },
});

const findMinorSharers = findDuplicates(Volume, (volume, index) =>
  index.by(Replica, 'resourceId', volume.resourceId).map(({ serverId }) => `${serverId} ${volume.minor}`),
);
