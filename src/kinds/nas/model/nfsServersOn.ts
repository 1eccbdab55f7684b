import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { candidateServersOf, Mount } from '#kinds/common/index.ts';
import { NfsServer } from './elements.ts';

const serversByHome = memoize((index: DesignIndex) => {
  const homes = new Map<ElementId, NfsServer[]>();
  for (const server of index.all(NfsServer)) {
    const mount = index.find(Mount, server.mountId);
    for (const id of mount ? candidateServersOf(mount) : []) homes.set(id, [...(homes.get(id) ?? []), server]);
  }
  return homes;
});

/** The clustered NFS servers that run on a server or can fail over to it. */
export function nfsServersOn(serverId: ElementId, index: DesignIndex): readonly NfsServer[] {
  return serversByHome(index).get(serverId) ?? [];
}
