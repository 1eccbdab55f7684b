import { elementsByKey } from '../../../../core/rules/elementsByKey.ts';
import { byName, formatName, formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { takeFreeNumber } from '../../../../core/rules/takeFreeNumber.ts';
import { candidateServersOf, Service } from '../../../common/index.ts';
import { Replica, Resource } from '../../model/elements.ts';

/** The standard TCP ports of each service type (services(5), IANA); a design does not specify them. */
const PORTS: Readonly<Record<Service['role'], readonly number[]>> = {
  ldap: [389, 636],
  imap: [110, 143, 993, 995, 4190],
  smtp: [25, 465, 587],
  web: [80, 443],
  database: [3306, 5432],
};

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
  check(resource, { index }) {
    const replicas = index.by(Replica, 'resourceId', resource.id);
    const listeners = listenersByPort(index);
    return byName(replicas).flatMap(({ serverId }) => {
      const services = listeners.get(`${serverId} ${resource.port}`) ?? [];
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

const listenersByPort = elementsByKey(Service, (service) =>
  candidateServersOf(service).flatMap((serverId) => PORTS[service.role].map((port) => `${serverId} ${port}`)),
);
