import { memoize } from '#core/lazy.ts';
import type { SourceLine } from '#core/model/imported.ts';
import type { Server } from '#kinds/common/index.ts';
import { Replica, Resource, Volume } from '../../index.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { ReplicatedResource } from '#kinds/common/import/config/storageProviders.ts';
import type { RemoteCopy } from '../../model/elements.ts';

/** A DRBD resource in the draft. */
export interface ImportedResource {
  readonly resource: Resource;
  readonly volumes: Volume[];
  readonly replicas: readonly { readonly replica: Replica; readonly server: Server }[];
  readonly copies?: readonly RemoteCopy[];
  /** False if no file defines the resource and only a cluster manager's configuration mentions it. */
  readonly isDefined: boolean;
}

/** Registers the paths of a volume on a server, with those that udev adds. */
export function shareVolume(
  { devices }: ImportContext,
  { resource, volume, server }: { readonly resource: Resource; readonly volume: Volume; readonly server: Server },
  paths: readonly string[],
): void {
  const link = `/dev/drbd/by-res/${resource.resourceName}`;
  devices.share(
    volume,
    [...paths.filter(Boolean), `${link}/${volume.number}`, ...(volume.number === 0 ? [link] : [])],
    server,
  );
}

/** Makes the servers primary. `at` is undefined if no file specifies the roles. An empty list selects the first servers with a disk. */
export function setPrimaries(
  draft: ConfigDraft,
  imported: ImportedResource,
  servers: readonly Server[],
  at: SourceLine | undefined,
): void {
  const { resource, replicas, isDefined } = imported;
  const diskful = replicas.filter(({ replica }) => replica.role !== 'tie-breaker');
  const chosen = diskful.filter(({ server }) => servers.includes(server));
  const primaries = chosen.length > 0 ? chosen : diskful.slice(0, resource.mode === 'dual-primary' ? 2 : 1);
  for (const one of diskful) {
    const role = primaries.includes(one) ? 'primary' : 'secondary';
    // Without the resource file, a secondary may also be a tiebreaker.
    if (at && chosen.length > 0 && (isDefined || role === 'primary')) draft.set(one.replica, 'role', role, at);
    else draft.assume(one.replica, 'role', role);
  }
  if (at && servers[0] && chosen.length === 0) assumeForClient(draft, imported, servers[0], at);
}

/**
 * A design has no diskless primary, which DRBD calls a client. If `primary` is one, this reports it and makes the roles
 * unknown, so that no finding depends on them.
 */
export function assumeForClient(
  draft: ConfigDraft,
  { resource, replicas }: ImportedResource,
  primary: Server,
  at: SourceLine,
): boolean {
  if (!replicas.some(({ server, replica }) => server === primary && replica.role === 'tie-breaker')) return false;
  draft.report(
    at,
    `${primary.name} is a diskless primary of ${resource.name}, which a design cannot express. A server with a disk is simulated as the primary.`,
  );
  for (const { replica, server } of replicas)
    if (server === primary || replica.role !== 'tie-breaker') draft.markUnknown(replica, 'role');
  return true;
}

/** The resources that the files define with a host, including those that were left out. */
export const definedNames = memoize(
  ({ documents }: ImportContext): ReadonlySet<string | undefined> =>
    new Set(
      documents('drbd').flatMap(({ content }) =>
        content.resources.flatMap(({ name, hosts }) => (hosts[0] ? name : [])),
      ),
    ),
);

/** Adds a resource that a cluster manager runs but no input file defines. */
export function addUndefinedResource(
  context: ImportContext,
  name: string,
  servers: readonly Server[],
  at: SourceLine,
): ImportedResource {
  const { draft, networks } = context;
  if (!definedNames(context).has(name) || draft.all(Resource).some(({ resourceName }) => resourceName === name))
    draft.report(at, `No given file defines the DRBD resource ${name}. Add its .res file.`);
  const network = networks.link(
    { name: 'replication', purpose: 'replication', at },
    servers.map((server) => ({ server, at })),
  );
  const resource = draft.add(
    Resource,
    { name, at },
    {
      resourceName: name,
      generation: servers.length > 2 ? '9' : '8.4',
      mode: 'single-primary',
      protocol: 'C',
      fencing: 'resource-and-stonith',
      quorum: 'off',
      onNoQuorum: 'io-error',
      port: 7788,
      networkIds: [network.id],
    },
    ['generation', 'mode', 'protocol', 'fencing', 'quorum', 'port', 'networkIds'],
  );
  const replicas = servers.map((server, nodeId) => {
    const fields = { resourceId: resource.id, serverId: server.id, nodeId, role: 'secondary' as const, disks: [] };
    return {
      server,
      replica: draft.add(Replica, { name: `${name} on ${server.name}`, at }, fields, ['nodeId', 'role', 'disks']),
    };
  });
  return { resource, volumes: [], replicas, isDefined: false };
}

/** Adds a volume to a resource that no file defines, using the device path from a filesystem on it. */
function addUndefinedVolume(context: ImportContext, imported: ImportedResource, path: string, at: SourceLine): Volume {
  const { draft, devices } = context;
  const { resource, volumes, replicas } = imported;
  const number = volumes.length;
  const [, minor] = /^\/dev\/drbd(\d+)$/.exec(path) ?? [];
  const volume = draft.add(
    Volume,
    { name: `${resource.name}/${number}`, at },
    { resourceId: resource.id, number, minor: 0 },
    ['minor'],
  );
  if (minor !== undefined) draft.set(volume, 'minor', Number(minor), at);
  volumes.push(volume);
  for (const { replica, server } of replicas) {
    draft.assume(replica, 'disks', [
      ...replica.disks,
      { volumeId: volume.id, backingId: devices.disk(server, undefined, at).id },
    ]);
    shareVolume(context, { resource, volume, server }, [path]);
  }
  return volume;
}

/** Adapts an imported resource to the interface that the cluster manager import uses. */
export function toReplicated(
  context: ImportContext,
  imported: ImportedResource,
  shownPrimaries: readonly Server[],
): ReplicatedResource {
  return {
    ...imported,
    shownPrimaries,
    addVolume: (path, at) => addUndefinedVolume(context, imported, path, at),
    setPrimaries: (servers, at) => setPrimaries(context.draft, imported, servers, at),
  };
}
