import { patchElement } from '#core/edits/edit.ts';
import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { formatName, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address, Mount, Server } from '#kinds/common/index.ts';
import { GlusterVolume, Peer } from '../../model/elements.ts';
import { backupServersIn } from '../../model/mountOptions.ts';

export const rule = defineRule({
  id: 'gluster/mount-backup-not-peer',
  title: 'Backup volfile server is not a peer',
  severity: 'warning',
  remedy: 'List only servers in the pool, or remove the option so that the generated files list all of them.',
  sources: [
    {
      title: 'Gluster docs, Setting up clients',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Clients/',
    },
    { title: 'mount.glusterfs(8), backup-volfile-servers' },
  ],
  appliesTo: [Mount],
  scope: 'design',
  check(mount, { index }) {
    const volume = index.find(GlusterVolume, mount.sourceId);
    if (!volume) return [];
    const named = [...new Set(mount.options.flatMap((option) => backupServersIn(option) ?? []))];
    const strangers = named.filter((name) => isOutsidePool(name, volume.poolId, index)).sort();
    if (strangers.length === 0) return [];
    return [
      {
        message: `${formatQualifiedName(mount, index)} falls back to ${strangers.slice(0, 4).join(', ')}, but servers outside ${formatName(index, volume.poolId)} cannot provide the volfile of ${volume.name}.`,
        related: [volume.poolId],
        fix: {
          label: `Remove ${strangers.slice(0, 4).join(', ')} from the backup volfile servers of ${formatQualifiedName(mount, index)}`,
          edit: (design) => {
            const now = design.elements[mount.id];
            if (!isA(Mount, now)) return design;
            return patchElement(design, mount.id, { options: withoutServers(now.options, new Set(strangers)) });
          },
        },
      },
    ];
  },
});

/**
 * True for the name or address of a server in the design that is not in this pool. Unknown names may be aliases of a
 * peer.
 */
function isOutsidePool(name: string, poolId: ElementId, index: DesignIndex): boolean {
  if (namesOfPeers(index).get(poolId)?.has(name)) return false;
  return serversNamed(index).has(name) || addressesWith(index).has(name);
}

const serversNamed = elementsByKey(Server, ({ hostName }) => [hostName]);
const addressesWith = elementsByKey(Address, ({ ip }) => [ip]);

/** The mount options with these servers removed. */
function withoutServers(options: readonly string[], servers: ReadonlySet<string>): readonly string[] {
  return options.flatMap((option) => {
    const named = backupServersIn(option);
    if (!named?.some((name) => servers.has(name))) return [option];
    const left = named.filter((name) => !servers.has(name));
    return left.length === 0 ? [] : [`${option.slice(0, option.indexOf('='))}=${left.join(':')}`];
  });
}

/** The hostnames and addresses by which a client can refer to the servers of each pool. */
const namesOfPeers = memoize((index: DesignIndex): ReadonlyMap<ElementId, ReadonlySet<string>> => {
  const names = new Map<ElementId, Set<string>>();
  for (const { poolId, serverId, probeName } of index.all(Peer)) {
    const known = names.get(poolId) ?? new Set();
    names.set(poolId, known);
    const addresses = index.by(Address, 'serverId', serverId).map(({ ip }) => ip);
    for (const name of [index.find(Server, serverId)?.hostName, probeName, ...addresses]) if (name) known.add(name);
  }
  return names;
});
