import type { TargetOs } from '#core/model/design.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { byName, formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { candidateServersOf, presetOf, Service, servicePorts } from '#kinds/common/index.ts';
import { Replica, Resource } from '../../model/elements.ts';

/** Standard TCP ports that each type of service may use but its preset does not open (services(5), IANA). */
const RELATED_PORTS: Readonly<Record<string, readonly number[]>> = { imap: [110, 995, 4190], database: [3306, 5432] };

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
  appliesTo: [Resource],
  originFields: ['drbd-resource.port'],
  check(resource, { index }) {
    const replicas = index.by(Replica, 'resourceId', resource.id);
    return byName(replicas).flatMap(({ serverId }) => {
      const services = (servicesByServer(index).get(serverId) ?? []).filter((service) =>
        usesPort(service, resource.port, index.design.targetOs),
      );
      if (services.length === 0) return [];
      const names = `${formatNames(services)} on ${formatName(index, serverId)}`;
      return [
        {
          message: `${resource.name} replicates over TCP port ${resource.port}, which is a standard port of ${names}.`,
          related: [serverId, ...services.map(({ id }) => id)],
          fix: {
            label: `Assign an unused port to ${resource.name}`,
            edit: takeFreeNumber({ type: Resource, element: resource, field: 'port', least: 7_788, most: 65_535 }),
          },
        },
      ];
    });
  },
});

const servicesByServer = elementsByKey(Service, candidateServersOf);

function usesPort(service: Service, port: number, targetOs: TargetOs): boolean {
  return (
    RELATED_PORTS[presetOf(service).layer]?.includes(port) === true ||
    servicePorts(service, targetOs).some(
      ({ protocol, first, last }) => protocol === 'tcp' && first <= port && port <= last,
    )
  );
}
