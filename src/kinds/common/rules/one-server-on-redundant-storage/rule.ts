import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { byName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type Gesture, type RuleContext } from '#core/rules/rule.ts';
import { clusterPeersOf } from '../../edits/servers/failoverServers.ts';
import { candidateServersOf, dataMountOf } from '../../model/storage/dataMount.ts';
import { Disk, Filesystem, Mount, Server, Service } from '../../model/elements/index.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';

export const rule = defineRule({
  id: 'common/one-server-on-redundant-storage',
  title: 'Single server on redundant storage',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Add a second server that mounts the storage, and make it a standby server for the services.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations: redundancy is not availability',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
    {
      title: 'Kolab documentation, deployment on redundant servers',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
  ],
  appliesTo: [Server],
  originFields: ['service.dataPath'],
  scope: 'design',
  check(server, context) {
    const { index } = context;
    const bound = index
      .by(Service, 'serverId', server.id)
      .filter((service) => serversOf(index).get(softwareOf(service))?.size === 1 && isOnSharedStorage(service, index));
    if (bound.length === 0) return [];
    const stores = new Set(bound.map((service) => dataSourceOf(service, index)));
    return [
      {
        message: `${formatNames(bound)} can run only on ${server.name}, although the data on ${formatNames([...stores])} could also be used by another server.`,
        related: byName(bound).map(({ id }) => id),
        gestures: standbyGestures(server, bound, context),
      },
    ];
  },
});

/** The next step toward a standby: a cluster, a second node, or the link to it. */
function standbyGestures(
  { id }: Server,
  services: readonly Service[],
  { index, managers }: RuleContext,
): readonly Gesture[] {
  const manager = managerOn(id, managers);
  if (!manager) return [{ drop: { new: 'cluster' }, to: id }];
  const [peerId] = clusterPeersOf(id, managers);
  if (peerId !== undefined) return services.slice(0, 3).map((service) => ({ link: service.id, to: peerId }));
  const other = services
    .flatMap((service) => index.by(Mount, 'sourceId', dataSourceOf(service, index)?.id ?? ''))
    .find(({ serverId }) => !managerOn(serverId, managers));
  return [{ drop: other ? { move: other.serverId } : { new: 'server' }, to: manager.elementId }];
}

/** The servers that can run each service role. Another service with the same role counts as a standby. */
const serversOf = memoize((index: DesignIndex) => {
  const servers = new Map<string, Set<string>>();
  for (const service of index.all(Service)) {
    const known = servers.get(softwareOf(service)) ?? new Set();
    servers.set(softwareOf(service), known);
    for (const id of candidateServersOf(service)) known.add(id);
  }
  return servers;
});

/** A key that is equal for interchangeable services. One VM guest or custom service cannot stand in for another. */
function softwareOf(service: Service): string {
  return presetOf(service).isIndividual ? service.id : service.role;
}

/** True if the service's data is on anything other than a plain local disk. */
function isOnSharedStorage(service: Service, index: DesignIndex): boolean {
  const source = dataSourceOf(service, index);
  const bottom = isA(Filesystem, source) ? index.get(source.backingId) : source;
  return bottom !== undefined && !isA(Disk, bottom) && !isA(Filesystem, bottom);
}

function dataSourceOf(service: Service, index: DesignIndex): ElementBase | undefined {
  return index.get(dataMountOf(service, service.serverId, index)?.sourceId);
}
