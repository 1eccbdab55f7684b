import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { byName, formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { dataMountOf, Service } from '#kinds/common/index.ts';
import { Resource } from '../../model/elements.ts';
import { resourceUnder } from '../../model/resourceUnder.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-only-for-failover',
  title: 'Dual-primary used only for failover',
  severity: 'info',
  remedy: 'Make the resource single-primary, with a local filesystem that fails over with the services.',
  sources: [
    {
      title: "DRBD user's guide, single-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-single-primary-mode',
    },
    {
      title: "DRBD user's guide, dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-dual-primary-mode',
    },
  ],
  appliesTo: [Resource],
  check(resource, context) {
    const { index } = context;
    const services = servicesByResource(index).get(resource.id) ?? [];
    const [first] = services;
    if (!runsDualPrimary(resource, context) || !first) return [];
    if (services.some(({ serverId }) => serverId !== first.serverId)) return [];
    return [
      {
        message: `${resource.name} allows two primaries, but all of its services (${formatNames(services)}) run on ${formatName(index, first.serverId)}.`,
        related: services.map(({ id }) => id),
      },
    ];
  },
});

/** For each DRBD resource, the services that store data on it when they run on their preferred server. */
const servicesByResource: (index: DesignIndex) => ReadonlyMap<ElementId, readonly Service[]> = memoize(
  (index: DesignIndex) => {
    const users = new Map<ElementId, Service[]>();
    for (const service of byName(index.all(Service))) {
      const resource = resourceUnder(dataMountOf(service, service.serverId, index)?.sourceId, index);
      if (!resource) continue;
      const services = users.get(resource.id);
      if (services) services.push(service);
      else users.set(resource.id, [service]);
    }
    return users;
  },
);
