import { findConflicts } from '#core/claims/findConflicts.ts';
import { isA } from '#core/model/element.ts';
import { byName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Service } from '#kinds/common/index.ts';
import { RESOURCE_PORT } from '../../model/claims.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/port-of-a-service',
  title: 'DRBD port conflicts with a service',
  severity: 'warning',
  remedy: 'Assign an unused port, 7788 or higher, to the resource.',
  sources: [
    {
      title: "DRBD user's guide, preparing your network configuration",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-prepare-network',
    },
    { title: 'ip(7), bind: EADDRINUSE' },
  ],
  isInvariant: true,
  appliesTo: [Resource],
  originFields: ['drbd-resource.port'],
  check(resource, { index }) {
    const conflicts = findConflicts(resource, RESOURCE_PORT, index, ({ other }) => isA(Service, other.element));
    return byName([...new Set(conflicts.map(({ scope }) => scope))].flatMap((id) => index.get(id) ?? [])).map(
      (server) => {
        const services = [
          ...new Set(conflicts.flatMap(({ scope, other }) => (scope === server.id ? other.element : []))),
        ];
        return {
          message: `${resource.name} replicates over TCP port ${resource.port}, which is a standard port of ${formatNames(services)} on ${server.name}.`,
          related: [server.id, ...services.map(({ id }) => id)],
          cause: `port ${resource.id}`,
          fix: {
            label: `Assign an unused port to ${resource.name}`,
            edit: takeFreeNumber(resource, RESOURCE_PORT, [7_788, 65_535], index),
          },
        };
      },
    );
  },
});
