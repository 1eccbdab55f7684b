import { groupBy } from '#core/model/groupBy.ts';
import { quoted } from '#formats/config/source.ts';
import type { DrbdNodeState, DrbdState } from '#formats/drbd/parseDrbdStatus.ts';
import type { HostDocument } from '#import/config/documents.ts';
import { PACEMAKER_CONFIGURATION } from '#import/config/pacemakerFormats.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { Server } from '#kinds/common/index.ts';
import { checkStatus, type MatchedSighting } from './checkStatus.ts';
import { assumeForClient, definedNames, type ImportedResource } from './importedResource.ts';

type Roles = ReadonlyMap<Server, DrbdNodeState>;

/** The DRBD roles from status output. They override the roles inferred from fstab or cluster constraints. */
export interface ShownRoles {
  of(imported: ImportedResource): Roles;
  /** Sets the roles of the replicas, records the faults, and reports each status that belongs to none of the resources. */
  apply(resources: readonly ImportedResource[]): void;
}

interface Sighting {
  readonly state: DrbdState;
  readonly document: HostDocument;
  readonly order: number;
}

interface Writer {
  readonly storageId: string;
  readonly server: Server;
  readonly state: DrbdNodeState;
}

/** The maximum number of status reports kept per resource and host. Only the latest reports matter. */
const MAX_SIGHTINGS = 32;

export function createShownRoles(context: ImportContext): ShownRoles {
  const { draft, documents, hosts } = context;
  const sightings = documents('drbd-status', 'proc-drbd')
    .flatMap((document) => document.content.map((state) => ({ state, document })))
    .map((one, order) => ({ ...one, order }));
  // Separate clusters may use the same resource name and minor number, so also match by host if it is known.
  const byKey = groupBy(sightings, ({ state, document }) => {
    const name = document.host ?? state.peers[0]?.name;
    return `${name === undefined ? '' : (hosts.find(name)?.id ?? name)} ${state.name ?? state.minor}`;
  });
  const findWriters = (): ReadonlyMap<string, readonly Writer[]> =>
    groupBy(writersIn(context), ({ storageId }) => storageId);
  let writers = findWriters();
  const matched = new Map<Sighting, MatchedSighting>();
  const of = (imported: ImportedResource): Roles => {
    const servers = imported.replicas.map(({ server }) => server);
    const names = [imported.resource.resourceName, ...imported.volumes.map(({ minor }) => minor)];
    const own = names.flatMap((name) =>
      ['', ...servers.map(({ id }) => id)].flatMap((id) => byKey.get(`${id} ${name}`)?.slice(-MAX_SIGHTINGS) ?? []),
    );
    const mounted = imported.volumes.flatMap(({ id }) => writers.get(id) ?? []);
    const roles = new Map(mounted.map(({ server, state }) => [server, state]));
    for (const sighting of own.sort((a, b) => a.order - b.order)) {
      const nodes = nodesOf(context, sighting, servers);
      matched.set(sighting, { ...sighting, imported, servers: new Map(nodes.map(([server, node]) => [node, server])) });
      for (const [server, state] of nodes) if (server && state.role) roles.set(server, state);
    }
    return roles;
  };
  return {
    of,
    apply: (resources) => {
      // Search again, because the cluster manager import may have added devices in the meantime.
      writers = findWriters();
      for (const imported of resources) {
        const roles = of(imported);
        if (roles.size > 0) applyRoles(context, imported, roles);
      }
      // Without any configuration, the report already asks for it.
      const isConfigured = documents('drbd', 'reactor', ...PACEMAKER_CONFIGURATION).length > 0;
      for (const { state } of sightings.filter((one) => isConfigured && !matched.has(one))) {
        const name = quoted(state.name ?? `/dev/drbd${state.minor}`);
        const message = definedNames(context).has(state.name)
          ? `The host of this status could not be matched with a host of ${name}.`
          : `No given file defines ${name} on this host. Add the output of drbdadm dump.`;
        draft.report(state.own.at, message);
      }
      checkStatus(
        context,
        sightings.map((one) => matched.get(one) ?? { ...one, imported: undefined, servers: new Map() }),
      );
    },
  };
}

/** Maps each host in a status to its server. An unnamed host is identified by elimination. */
function nodesOf(
  { draft, hosts }: ImportContext,
  { state: { own, peers }, document }: Sighting,
  servers: readonly Server[],
): readonly (readonly [Server | undefined, DrbdNodeState])[] {
  const onlyOneBut = (taken: readonly (Server | undefined)[]): Server | undefined => {
    const left = servers.filter((server) => !taken.includes(server));
    return left.length === 1 ? left[0] : undefined;
  };
  const named = peers.map(({ name }) => (name === undefined ? undefined : hosts.find(name)));
  const local = hosts.findOf(document) ?? onlyOneBut(named);
  if (!local) draft.report(own.at, 'The host of this status is unknown. Include the shell prompt with the host name.');
  const other = onlyOneBut([local]);
  return [[local, own], ...peers.map((peer, index) => [peer.name === undefined ? other : named[index], peer] as const)];
}

/** The servers that have a device mounted for writing, according to `mount` output. Only a primary can do that. */
function writersIn({ documents, hosts, devices }: ImportContext): readonly Writer[] {
  return documents('mount').flatMap((document) => {
    const server = hosts.findOf(document);
    return document.content.flatMap(({ source, options, at }) => {
      const device = server && !options.includes('ro') ? devices.findShared(server, source, at) : undefined;
      return server && device
        ? { storageId: device.storage.id, server, state: { name: undefined, role: 'primary' as const, at } }
        : [];
    });
  });
}

function applyRoles({ draft }: ImportContext, imported: ImportedResource, roles: Roles): void {
  if ([...roles].some(([server, { role, at }]) => role === 'primary' && assumeForClient(draft, imported, server, at)))
    return;
  const { resource, replicas } = imported;
  const diskful = replicas.filter(({ replica }) => replica.role !== 'tie-breaker');
  const primaries = [...roles.values()].filter(({ role }) => role === 'primary');
  const others = diskful.filter(({ server }) => !roles.has(server)).map(({ replica }) => replica);
  for (const { replica, server } of diskful) {
    const state = roles.get(server);
    if (state) draft.set(replica, 'role', state.role, state.at);
    else if (primaries[0] && resource.mode === 'single-primary')
      draft.set(replica, 'role', 'secondary', primaries[0].at);
  }
  // The primary may be a host that the status does not show.
  if (others[0] && !diskful.some(({ replica }) => replica.role === 'primary'))
    draft.assume(others[0], 'role', 'primary');
}
