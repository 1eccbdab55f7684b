import { identify } from '#core/model/identifiers.ts';
import type { ManagedOperation, ManagedResource } from '#core/resources/managedResource.ts';
import { externalClientsOf, GROUP_RANK, idPart } from '#kinds/common/index.ts';
import { clientAddress } from '../model/clientAddress.ts';
import { clientsOf, importedClientsOf } from '../model/clientsOf.ts';
import { Export, type NfsServer } from '../model/elements.ts';
import { exportOptions } from '../model/exportOptions.ts';
import { ipOf } from '../model/nfsHosts.ts';
import { agentSupportsScope } from '../model/serverScope.ts';
import { sharedDaemonOf, type SharedDaemon } from '../model/sharedDaemon.ts';
import { stateDirOf } from '../model/stateDir.ts';
import type { PlaceInGroup } from './placeInGroup.ts';
import { nfsManagedId } from './serving.ts';

const START: ManagedOperation = { name: 'start', interval: '0s', timeout: '40s' };
const MONITOR: ManagedOperation = { name: 'monitor', interval: '10s', timeout: '60s' };

/** The default lease time of the kernel's NFS server, in seconds (nfs.conf(5), lease-time). */
const LEASE_SECONDS = 90;

/**
 * The resources of a kernel NFS server, in the order of Red Hat's and LINBIT's HA NFS guides: the daemon with its state on the shared filesystem,
 * one exportfs resource per export and client (ocf_heartbeat_exportfs(7)), and, after the address, the NFSv3 lock notification.
 */
export function manageKernel(
  server: NfsServer,
  place: PlaceInGroup,
  unique: (wanted: string) => string,
): readonly ManagedResource[] {
  const exports = place.index.by(Export, 'filerId', server.id);
  const shared = sharedDaemonOf(server, place.index);
  if (shared) {
    const [first = server] = shared.servers;
    const needs = [{ managedId: nfsManagedId(first, place.index) ?? place.id, action: 'start' } as const];
    return [
      ...(first === server ? [manageSharedDaemon(shared, place)] : []),
      ...manageExports(server, exports, place, unique).map((resource) => ({ ...resource, needs })),
    ];
  }
  return [
    manageDaemon(server, place),
    ...manageExports(server, exports, place, unique),
    ...(exports.some(({ version }) => version === '3') ? [manageNotice(server, place, unique)] : []),
  ];
}

function manageDaemon(server: NfsServer, { index, id, identity, member }: PlaceInGroup): ManagedResource {
  const scope = agentSupportsScope(index.design.targetOs) ? { nfs_server_scope: server.hostName } : {};
  return {
    ...member(GROUP_RANK.share),
    id,
    identity,
    agent: { standard: 'ocf', provider: 'heartbeat', type: 'nfsserver' },
    // The address starts after the daemon, so `nfsnotify` notifies NFSv3 clients instead.
    parameters: { nfs_shared_infodir: stateDirOf(server, index), nfs_no_notify: 'true', ...scope },
    operations: [START, { name: 'stop', interval: '0s', timeout: '60s' }, MONITOR],
    elementIds: [server.id],
    title: server.name,
  };
}

/**
 * The cloned resource for an nfsd that several NFS servers share. The agent refuses a shared state directory in a clone
 * (ocf_heartbeat_nfsserver(7)). The nodes also keep separate server scopes, because they serve at the same time.
 */
function manageSharedDaemon({ servers, hostIds }: SharedDaemon, { id, identity }: PlaceInGroup): ManagedResource {
  return {
    id,
    identity,
    agent: { standard: 'ocf', provider: 'heartbeat', type: 'nfsserver' },
    parameters: {},
    operations: [START, { name: 'stop', interval: '0s', timeout: '60s' }, MONITOR],
    form: { type: 'clone', interleave: true },
    serverIds: hostIds,
    prefersFirst: false,
    needs: [],
    elementIds: servers.map((server) => server.id),
    title: 'NFS daemon',
  };
}

/** One client of an export. */
interface Share {
  readonly served: Export;
  readonly client: { readonly name: string; readonly hostName: string; readonly spec: string; readonly part?: string };
  /** False if the export already has a resource for another client. */
  readonly isFirst: boolean;
}

function manageExports(
  server: NfsServer,
  exports: readonly Export[],
  { index, member }: PlaceInGroup,
  unique: (wanted: string) => string,
): readonly ManagedResource[] {
  const shares = exports.flatMap((served): Share[] => {
    const imported = importedClientsOf(served).map((spec) => ({ name: spec, hostName: spec, spec }));
    const isOpen = served.imported?.statements !== undefined;
    const clients = [
      ...imported,
      ...clientsOf(served, index).map((client) => ({
        ...client,
        spec: clientSpec(clientAddress(client, server, index)),
        // The servers that an imported subnet covers have no resource, so a new client must not be taken for one of them.
        ...(isOpen && { part: client.id }),
      })),
    ];
    const external = externalClientsOf(served, index)
      .map((name) => ({
        name,
        hostName: name.replace('/', '_'),
        spec: clientSpec(name),
        ...(isOpen && { part: name }),
      }))
      .filter(({ spec }) => clients.every((client) => client.spec !== spec));
    // The first client waits for the leases, so it must be one that has a resource.
    const all = isOpen ? [...imported, ...external, ...clients.slice(imported.length)] : [...clients, ...external];
    return all.map((client, at) => ({ served, client, isFirst: at === 0 }));
  });
  return shares.map(({ served, client, isFirst }, at): ManagedResource => {
    const waits = at === 0;
    const { spec: clientspec, part } = client;
    const derived = unique(`p_export_${idPart(served.path)}_${idPart(client.hostName)}`);
    const stopSeconds = waits ? Math.max(120, (server.leaseSeconds ?? LEASE_SECONDS) + 30) : 120;
    return {
      ...member(GROUP_RANK.share + 1 + at),
      ...identify(index, [served], `resource:${clientspec}`, derived),
      agent: { standard: 'ocf', provider: 'heartbeat', type: 'exportfs' },
      parameters: {
        directory: served.path,
        clientspec,
        fsid: String(served.fsid),
        options: exportOptions(served).join(','),
        // The group's exports stop in reverse order, so only the first export, which stops last, waits for the leases to expire.
        ...(waits ? { wait_for_leasetime_on_stop: 'true' } : {}),
        // Locks belong to the exported directory, not to a client, so only the export's first resource releases them.
        ...(isFirst ? {} : { unlock_on_stop: '0' }),
        // Only NFSv3 keeps a list of mounts (rmtab).
        ...(served.version === '3' ? {} : { rmtab_backup: 'none' }),
      },
      operations: [START, { name: 'stop', interval: '0s', timeout: `${stopSeconds}s` }, MONITOR],
      leaseSeconds: server.leaseSeconds ?? LEASE_SECONDS,
      ...(part !== undefined && { part }),
      elementIds: [served.id],
      title: `${served.name} for ${client.name}`,
    };
  });
}

/** The agent requires IPv6 addresses in brackets (ocf_heartbeat_exportfs(7)). */
function clientSpec(address: string): string {
  return address.includes(':') ? address.replace(/^[^/]+/, '[$&]') : address;
}

function manageNotice(
  server: NfsServer,
  { index, group, member }: PlaceInGroup,
  unique: (wanted: string) => string,
): ManagedResource {
  const ip = ipOf(server, index);
  return {
    ...member(GROUP_RANK.notice),
    ...identify(index, [server], 'resource:notify', unique(`p_nfsnotify_${group.name}`)),
    agent: { standard: 'ocf', provider: 'heartbeat', type: 'nfsnotify' },
    parameters: ip === '' ? {} : { source_host: ip },
    operations: [
      { name: 'start', interval: '0s', timeout: '90s' },
      { name: 'stop', interval: '0s', timeout: '90s' },
      { name: 'reload', interval: '0s', timeout: '90s' },
      { name: 'monitor', interval: '30s', timeout: '90s' },
    ],
    elementIds: [server.id],
    title: `Client notification for ${server.name}`,
  };
}
