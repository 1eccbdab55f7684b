import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address, Disk, Mount, Server, Service } from '../../model/elements/index.ts';
import { LOCATION_RANK, placeOf, locationsOf } from '../../model/servers/failureDomains.ts';

export const rule = defineRule({
  id: 'common/place-not-told',
  title: 'Servers have no location assigned',
  severity: 'info',
  remedy: 'Assign each server to its rack, room or site.',
  risk: 'The servers may share a rack or another location. One event could then stop them together.',
  sources: [
    {
      title: "LINSTOR user's guide, placing replicas on different nodes",
      url: 'https://linbit.com/drbd-user-guide/linstor-guide-1_0-en/',
    },
  ],
  appliesTo: [Server],
  scope: 'design',
  check(server, { index }) {
    const open = openServers(index);
    const speaksForAll = open.spokesman !== undefined && sortKey(server) === open.spokesman && open.servers.has(server);
    if (!speaksForAll) return [];
    const servers = [...open.servers];
    return [
      {
        message: `${formatNames(servers)} ${servers.length === 1 ? 'has' : 'have'} no ${index.design.separation} assigned, so shared failure domains cannot be detected.`,
        related: servers.flatMap(({ id }) => (id === server.id ? [] : [id])),
      },
    ];
  },
});

/**
 * Storage or cluster servers that might share a location: those with no location at the chosen level that are not
 * separated at a higher level. The finding is reported once, on the first server by name.
 */
const openServers = memoize(
  (index: DesignIndex): { readonly servers: ReadonlySet<Server>; readonly spokesman: string | undefined } => {
    const holders = index.all(Server).filter((server) => takesPart(server, index));
    const inside = new Map<string, number>();
    for (const server of holders) {
      for (const { id } of locationsOf(server, index)) inside.set(id, (inside.get(id) ?? 0) + 1);
    }
    const servers = holders.length < 2 ? [] : holders.filter((server) => !isApart(server, index, inside));
    return { servers: new Set(servers), spokesman: servers.map(sortKey).toSorted()[0] };
  },
);

function isApart(server: Server, index: DesignIndex, inside: ReadonlyMap<string, number>): boolean {
  if (placeOf(server, index)) return true;
  const wanted = LOCATION_RANK[index.design.separation];
  const larger = locationsOf(server, index).find(({ scale }) => LOCATION_RANK[scale] > wanted);
  return larger !== undefined && inside.get(larger.id) === 1;
}

/** True if the server hosts a DRBD replica, a brick or a quorum vote. */
function takesPart(server: Server, index: DesignIndex): boolean {
  return index.referrers(server.id).some(({ spec, element }) => spec.onDelete === 'cascade' && !OWN.has(element.type));
}

const OWN: ReadonlySet<string> = new Set([Address, Disk, Mount, Service].map(({ type }) => type));

function sortKey({ name, hostName }: Server): string {
  return `${name} ${hostName}`;
}
