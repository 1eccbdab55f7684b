import { isA } from '#core/model/element.ts';
import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Service } from '#kinds/common/index.ts';
import { RESOURCE_PORT } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'drbd/port-duplicate',
  title: 'Duplicate DRBD port',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Assign a unique port, 7788 or higher, to each resource.',
  sources: [
    {
      title: "DRBD user's guide, preparing your network configuration",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-network',
    },
    { title: 'drbd.conf(5), address' },
  ],
  claims: [RESOURCE_PORT],
  originFields: ['drbd-resource.port'],
  reports: ({ other }) => !isA(Service, other.element),
  message: ({ name, port }, { names }) =>
    `${name} uses TCP port ${port}, which is also used by ${names} on the same server.`,
  fix: (resource, index) => ({
    label: `Assign an unused port to ${resource.name}`,
    edit: takeFreeNumber(resource, RESOURCE_PORT, [7_788, 65_535], index),
  }),
});
