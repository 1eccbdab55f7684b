import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { Mount } from '../elements/index.ts';

/** The number of servers that mount a source concurrently when nothing has failed. */
export interface MountingServers {
  readonly all: number;
  /** The number of mounting servers that may write. */
  readonly writing: number;
}

const serversBySource = memoize((index: DesignIndex) => {
  const servers = new Map<ElementId, { all: Set<ElementId>; writing: Set<ElementId> }>();
  for (const { sourceId, serverId, options } of index.all(Mount)) {
    if (sourceId === undefined) continue;
    const known = servers.get(sourceId) ?? { all: new Set(), writing: new Set() };
    servers.set(sourceId, known);
    known.all.add(serverId);
    if (!options.includes('ro')) known.writing.add(serverId);
  }
  return servers;
});

/** Counts the servers that mount the same source as this mount. A failover mount counts on its preferred server. */
export function mountingServers({ sourceId }: Mount, index: DesignIndex): MountingServers {
  const known = sourceId === undefined ? undefined : serversBySource(index).get(sourceId);
  return { all: known?.all.size ?? 0, writing: known?.writing.size ?? 0 };
}
