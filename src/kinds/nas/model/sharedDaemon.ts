import { memoize } from '#core/lazy.ts';
import { bySiblingOrder, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { candidateServersOf, groupOf, Mount } from '#kinds/common/index.ts';
import { NfsServer } from './elements.ts';
import { nfsServersOn } from './nfsServersOn.ts';

/** One nfsd that runs on all nodes and serves several NFS servers, whose exports and addresses move separately. */
export interface SharedDaemon {
  /** At least two NFS servers, in the design's element order. */
  readonly servers: readonly NfsServer[];
  readonly hostIds: readonly ElementId[];
}

const daemons = memoize((index: DesignIndex) => {
  const found = new Map<ElementId, SharedDaemon | undefined>();
  const eligible = new Set(index.all(NfsServer).filter((server) => canShare(server, index)));
  for (const first of eligible) {
    if (found.has(first.id)) continue;
    const members = new Set([first]);
    const hostIds = new Set<ElementId>();
    for (const server of members) {
      for (const hostId of hostsOf(server, index).filter((id) => !hostIds.has(id))) {
        hostIds.add(hostId);
        for (const other of nfsServersOn(hostId, index)) if (eligible.has(other)) members.add(other);
      }
    }
    const servers = [...members].sort(bySiblingOrder);
    const daemon = servers.length > 1 ? { servers, hostIds: [...hostIds] } : undefined;
    for (const { id } of servers) found.set(id, daemon);
  }
  return found;
});

/** The nfsd that this NFS server shares with other kernel NFS servers that can run on the same node. Undefined if it shares with no other. */
export function sharedDaemonOf({ id }: NfsServer, index: DesignIndex): SharedDaemon | undefined {
  return daemons(index).get(id);
}

/** The NFS server and those that share its daemon. */
export function serversOfDaemon(server: NfsServer, index: DesignIndex): readonly NfsServer[] {
  return sharedDaemonOf(server, index)?.servers ?? [server];
}

function canShare({ implementation, mountId }: NfsServer, index: DesignIndex): boolean {
  return implementation === 'kernel' && groupOf(mountId, index) !== undefined;
}

export function hostsOf({ mountId }: NfsServer, index: DesignIndex): readonly ElementId[] {
  const mount = index.find(Mount, mountId);
  return mount ? candidateServersOf(mount) : [];
}
