import { memoize } from '#core/lazy.ts';
import { bySiblingOrder, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { isClusterFilesystem, usesDlm } from '../elements/filesystem.ts';
import { Filesystem, Mount, Server, type Service } from '../elements/index.ts';
import { isStateless } from '../presets/workload.ts';

/** A finder among the mounts that run on or can fail over to each server, longest path first, then in the design's element order. */
const mountsByServer = memoize((index: DesignIndex) => {
  const mounts = new Map<ElementId, Mount[]>();
  for (const mount of index.all(Mount).toSorted((a, b) => b.path.length - a.path.length)) {
    for (const serverId of candidateServersOf(mount)) {
      const list = mounts.get(serverId);
      if (list) list.push(mount);
      else mounts.set(serverId, [mount]);
    }
  }
  return new Map([...mounts].map(([serverId, list]) => [serverId, createMountFinder(list)]));
});

/** Returns a function that finds the first of the mounts that contains a path, without a search through all of them. */
export function createMountFinder(mounts: readonly Mount[]): (path: string) => Mount | undefined {
  const positions = new Map(mounts.map(({ path }, at) => [path.replace(/\/+$/, ''), at] as const).reverse());
  return (path) => {
    let first = positions.get(path) ?? mounts.length;
    for (let end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1))
      first = Math.min(first, positions.get(path.slice(0, end)) ?? first);
    return mounts[first];
  };
}

export function dataMountOf(service: Service, serverId: ElementId, index: DesignIndex): Mount | undefined {
  return isStateless(service) ? undefined : mountContaining(service.dataPath, serverId, index);
}

/** The mounts without which a service cannot run on a server: that of its data, then that of its log. */
export function mountsOfService(service: Service, serverId: ElementId, index: DesignIndex): readonly Mount[] {
  const data = dataMountOf(service, serverId, index);
  const { logPath } = service;
  const log = logPath === undefined || isStateless(service) ? undefined : mountContaining(logPath, serverId, index);
  return [...(data ? [data] : []), ...(log && log !== data ? [log] : [])];
}

/** True if the data of a service is on a mount, but its log is on the OS disk of its preferred server. */
export function hasLocalLog(service: Service, index: DesignIndex): boolean {
  const { logPath, serverId } = service;
  return Boolean(logPath && dataMountOf(service, serverId, index) && !mountContaining(logPath, serverId, index));
}

/** The mount that contains a path on a server: the one with the longest matching prefix. */
export function mountContaining(path: string, serverId: ElementId, index: DesignIndex): Mount | undefined {
  return mountsByServer(index).get(serverId)?.(path);
}

/** The preferred server of a mount or service, followed by its standby servers. */
export function candidateServersOf(element: {
  readonly serverId: ElementId;
  readonly standbyIds: readonly ElementId[];
}): readonly ElementId[] {
  return [...new Set([element.serverId, ...element.standbyIds])];
}

/** The distinct servers in runbook order. Run-once steps go on the first server, so that they finish before the others start. */
export function inServerOrder(serverIds: readonly ElementId[], index: DesignIndex): readonly ElementId[] {
  return [...new Set(serverIds)]
    .flatMap((id) => index.find(Server, id) ?? [])
    .sort(bySiblingOrder)
    .map(({ id }) => id);
}

/** True if `path` equals `above` or is inside it. */
export function isBelow(path: string, above: string): boolean {
  const root = above.replace(/\/+$/, '');
  return path === above || path === root || path.startsWith(`${root}/`);
}

/** True for a mount of a cluster filesystem, which the cluster manager mounts on several servers at once. */
export function isClusterMount(mount: Mount, index: DesignIndex): boolean {
  const source = index.get(mount.sourceId);
  return isA(Filesystem, source) && isClusterFilesystem(source);
}

/** True for a mount of a filesystem that uses the cluster's lock manager (DLM). */
export function isDlmMount(mount: Mount, index: DesignIndex): boolean {
  const source = index.get(mount.sourceId);
  return isA(Filesystem, source) && usesDlm(source);
}

/** True if the mount or service can fail over to another server. */
export function isFloating(element: Mount | Service): boolean {
  return element.standbyIds.length > 0;
}

/** The mounts of a cluster filesystem at one path are one cloned resource, which has the options of all. Only the first decides on `ro`. */
export function mountOptionsOf(mount: Mount, index: DesignIndex): readonly string[] {
  if (isFloating(mount) || !isClusterMount(mount, index)) return mount.options;
  const twins = index
    .by(Mount, 'sourceId', mount.sourceId ?? '')
    .filter((one) => one.path === mount.path && !isFloating(one));
  return [...new Set(twins.flatMap(({ options }, at) => options.filter((one) => at === 0 || !/^r[ow]$/.test(one))))];
}
