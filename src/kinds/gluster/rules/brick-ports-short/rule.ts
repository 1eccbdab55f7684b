import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { MAX_NAMES, byName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '#kinds/common/index.ts';
import { Brick, GlusterVolume, Pool } from '../../model/elements.ts';
import { brickPorts } from '../../model/ports.ts';
import { groupBy } from '#core/model/groupBy.ts';

/** The bricks of the pool on each server. The last ones are assumed to start last. */
function bricksByServer(pool: Pool, index: DesignIndex): ReadonlyMap<string, readonly Brick[]> {
  const bricks = index.by(GlusterVolume, 'poolId', pool.id).flatMap(({ id }) => index.by(Brick, 'volumeId', id));
  return groupBy(bricks, ({ serverId }) => serverId);
}

/** The highest number of the pool's bricks on any server, and the servers with that many, sorted by name. */
function busiestPeers(
  pool: Pool,
  index: DesignIndex,
): { readonly servers: readonly Server[]; readonly bricks: number } {
  const counts = [...bricksByServer(pool, index)].map(([id, { length }]) => [id, length] as const);
  const bricks = counts.reduce((most, [, count]) => Math.max(most, count), 0);
  const busiest = counts.filter(([, count]) => count === bricks);
  const servers = byName(busiest.flatMap(([id]) => index.find(Server, id) ?? [])).slice(0, MAX_NAMES);
  return { servers, bricks };
}

export const rule = defineRule({
  id: 'gluster/brick-ports-short',
  title: 'Not enough brick ports',
  severity: 'error',
  effect: 'starts-down',
  remedy: 'Set “First brick port” and “Last brick port” to a range with at least one port for each brick on a server.',
  sources: [
    {
      title: 'Gluster docs, Setting up clients',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Clients/',
    },
    { title: 'GlusterFS 10 release notes', url: 'https://docs.gluster.org/en/latest/release-notes/10.0/' },
  ],
  appliesTo: [Pool],
  check(pool, { index }) {
    const { first, last } = brickPorts(pool);
    const ports = Math.max(0, Math.min(last, LAST_PORT) - first + 1);
    const { servers, bricks } = busiestPeers(pool, index);
    if (ports >= Math.max(1, bricks)) return [];
    const need =
      bricks === 0 ? '' : `, but must serve ${bricks} ${bricks === 1 ? 'brick' : 'bricks'} on ${formatNames(servers)}`;
    return [
      {
        message: `${pool.name} has ${ports} brick ${ports === 1 ? 'port' : 'ports'} (${first} to ${Math.min(last, LAST_PORT)})${need}.`,
        related: servers.map(({ id }) => id),
        affected: [...bricksByServer(pool, index).values()].flatMap((own) => own.slice(ports).map(({ id }) => id)),
        fix:
          bricks <= DEFAULT_PORTS
            ? {
                label: `Use the default brick ports for ${pool.name}`,
                edit: (design) => patchElement(design, pool.id, { firstPort: undefined, lastPort: undefined }),
              }
            : undefined,
      },
    ];
  },
});

/** The highest TCP port. */
const LAST_PORT = 65_535;

/** The number of ports if the design does not specify a range. */
const DEFAULT_PORTS = 100;
