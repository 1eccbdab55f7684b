import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Replica, Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/port-duplicate',
  title: 'Duplicate DRBD port',
  severity: 'error',
  remedy: 'Assign a unique port, 7788 or higher, to each resource.',
  sources: [
    {
      title: "DRBD user's guide, preparing your network configuration",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-network',
    },
    { title: 'drbd.conf(5), address' },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.port'],
  check(resource, { index }) {
    const others = findPortSharers(resource, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${resource.name} uses TCP port ${resource.port}, which is also used by ${formatNames(others)} on the same server.`,
        related: others.map(({ id }) => id),
        fix: {
          label: `Assign an unused port to ${resource.name}`,
          edit: takeFreeNumber({ type: Resource, element: resource, field: 'port', least: 7788, most: 65_535 }),
        },
      },
    ];
  },
});

const findPortSharers = findDuplicates(Resource, (resource, index) =>
  index.by(Replica, 'resourceId', resource.id).map(({ serverId }) => `${serverId} ${resource.port}`),
);
