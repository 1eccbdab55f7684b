import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';

const byServerIn = memoize(groupByServer);

export function managedOn(serverId: ElementId, managed: readonly ManagedResource[]): readonly ManagedResource[] {
  return byServerIn(managed).get(serverId) ?? [];
}

function groupByServer(managed: readonly ManagedResource[]): ReadonlyMap<ElementId, readonly ManagedResource[]> {
  const byServer = new Map<ElementId, ManagedResource[]>();
  for (const resource of managed) {
    for (const serverId of new Set(resource.serverIds)) {
      const list = byServer.get(serverId);
      if (list) list.push(resource);
      else byServer.set(serverId, [resource]);
    }
  }
  return byServer;
}
