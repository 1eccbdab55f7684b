import { isIpAddress } from '#core/network/isIpAddress.ts';
import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { SourceLine } from '#core/model/imported.ts';
import type { FstabEntry } from '#formats/fstab/parseFstab.ts';
import type { GlusterBrick, GlusterVolumeInfo } from '#formats/gluster/parseGluster.ts';
import { leaveOut, quoted } from '#formats/config/source.ts';
import { isBelow, type Network, type Server } from '#kinds/common/index.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../index.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { AdoptedFstab } from '#kinds/common/import/config/hosts.ts';
import type { HostDocument } from '#import/config/documents.ts';
import { reportConflicts, type Copy } from '#import/config/reportConflicts.ts';
import { parentOf } from '../../model/mountPointOf.ts';
import { applyVolumeOptions, layoutOf } from './glusterOptions.ts';
import { optionValue, type RemoteMount } from '#kinds/common/import/config/remoteMount.ts';

export interface GlusterImport {
  /** Returns the volume that a mount names, adding it if no file describes it. The clients join the pool's network. */
  readonly mount: (request: RemoteMount, clients: readonly Server[]) => GlusterVolume;
  /** The fstab entries that hold bricks. */
  readonly brickMounts: ReadonlySet<FstabEntry>;
}

interface ImportedPool {
  readonly pool: Pool;
  readonly network: Network;
  readonly volumes: Map<string, GlusterVolume>;
  /** Whether an imported file lists the pool's volumes. */
  readonly isListed: boolean;
}

interface Scope extends ImportContext {
  readonly pools: Map<Server, ImportedPool>;
  readonly brickMounts: Set<FstabEntry>;
  /** An fstab without a host that mounts bricks. */
  adopted?: AdoptedFstab | undefined;
}

const BLANK_VOLUME = {
  setSize: 1,
  redundancy: 0,
  quorumType: 'default',
  serverQuorum: 'off',
  pingTimeout: 42,
} as const;

/** Imports the volumes. Volumes that share a server go into the same pool. */
export function importGluster(context: ImportContext): GlusterImport {
  const { documents, hosts, draft } = context;
  const scope: Scope = { ...context, pools: new Map(), brickMounts: new Set() };
  const infos = documents('gluster-text', 'gluster-xml', 'gluster-commands')
    .flatMap(({ content }) => ('volumes' in content ? content.volumes : content))
    .filter((info) => {
      const { bricks, name } = info;
      if (bricks.length === 0)
        leaveOut(draft.report, info, `The volume ${quoted(name)} has no bricks and was not imported.`);
      return bricks.length > 0;
    });
  const sets = createDisjointSets();
  const idsOf = (info: GlusterVolumeInfo): string[] => peersOf(info).map(({ host, at }) => hosts.named(host, at).id);
  for (const ids of infos.map(idsOf)) for (const id of ids) sets.join(ids[0] ?? id, id);
  const bricks = infos.flatMap((info) => info.bricks);
  scope.adopted = hosts.adoptFstab((entry) =>
    bricks.flatMap(({ host, path, at }) => (holdsBrick(entry, path) ? hosts.named(host, at) : [])),
  );
  for (const group of groupBy(infos, (info) => sets.find(idsOf(info)[0] ?? '')).values()) {
    const pool = addPool(scope, group.flatMap(peersOf), group[0].at, true);
    for (const copies of groupBy(group, ({ name }) => name).values())
      reportConflicts(draft, addVolume(scope, pool, copies[0]), copies.map(copyOf));
  }
  for (const document of documents('gluster-text')) addShownPeers(scope, document);
  return { brickMounts: scope.brickMounts, mount: (request, clients) => mountVolume(scope, request, clients) };
}

/** Any host may have a root or /var filesystem. */
function holdsBrick({ source, target }: FstabEntry, path: string): boolean {
  return (
    /^(?:\/dev\/|[A-Z]+=)/.test(source) && /^\/(?!(?:var|home|usr|tmp)?\/?$)/.test(target) && isBelow(path, target)
  );
}

/** `server` is given for localhost, which may have no name. */
type PeerName = Pick<GlusterBrick, 'host' | 'at'> & { readonly server?: Server };

function peersOf({ bricks, peers }: GlusterVolumeInfo): readonly PeerName[] {
  return [...bricks, ...[...(peers ?? [])].map(([host, { at }]) => ({ host, at }))];
}

/** Adds the peers without a brick that a status lists, unless they may be other names of known peers. */
function addShownPeers(scope: Scope, document: HostDocument<'gluster-text'>): void {
  const { hosts, pools } = scope;
  const shown = document.content.status.peers.filter(({ host }) => !isLocalhost(host));
  if (shown.length === 0) return;
  const viewer = hosts.findOf(document);
  const matched = new Set([viewer, ...shown.map(({ host }) => hosts.find(host))]);
  const [, pool] = [...pools].find(([server]) => matched.has(server) || pools.size === 1) ?? [];
  const unmatched = [...pools].filter(([server, own]) => own === pool && !matched.has(server));
  // A status does not name the host that printed it.
  if (pool && unmatched.length <= (viewer ? 0 : 1)) addPeers(scope, pool, shown);
}

function addPool(scope: Scope, peers: readonly PeerName[], at: SourceLine, isListed: boolean): ImportedPool {
  const { draft, hosts, networks } = scope;
  const ends = peers.map(({ host, at: line, server }) => ({
    server: server ?? hosts.named(host, line),
    ip: hosts.addressOf(host),
    at: line,
  }));
  const network = networks.link({ name: 'storage', purpose: 'storage', at }, ends);
  const imported = {
    pool: draft.add(Pool, { name: 'GlusterFS pool', at }, { networkId: network.id }),
    network,
    volumes: new Map(),
    isListed,
  };
  addPeers(scope, imported, peers);
  return imported;
}

function addPeers({ draft, hosts, networks, pools }: Scope, imported: ImportedPool, peers: readonly PeerName[]): void {
  for (const { host, at, server = hosts.named(host, at) } of peers) {
    if (pools.has(server)) continue;
    pools.set(server, imported);
    const probeName = host === server.hostName ? undefined : host;
    draft.add(Peer, { name: server.name, at }, { poolId: imported.pool.id, serverId: server.id, probeName });
    networks.join(imported.network, [{ server, ip: hosts.addressOf(host), at }]);
  }
}

function addVolume(scope: Scope, { pool, network, volumes }: ImportedPool, info: GlusterVolumeInfo): GlusterVolume {
  const { draft, hosts, networks } = scope;
  const { name, at, thinArbiter } = info;
  const volume = draft.add(
    GlusterVolume,
    { name, at },
    { ...BLANK_VOLUME, ...layoutOf(info), poolId: pool.id, volumeName: name },
  );
  volumes.set(name, volume);
  applyVolumeOptions(draft, volume, pool, info);
  if (thinArbiter) {
    const server = hosts.named(thinArbiter.host, thinArbiter.at);
    draft.set(volume, 'thinArbiterId', server.id, thinArbiter.at);
    networks.join(network, [{ server, ip: hosts.addressOf(thinArbiter.host), at: thinArbiter.at }]);
  }
  for (const [position, brick] of info.bricks.entries()) addBrick(scope, volume, brick, position);
  return volume;
}

function addBrick(
  { draft, hosts, devices, documents, brickMounts, adopted }: Scope,
  volume: GlusterVolume,
  { host, path, at }: GlusterBrick,
  position: number,
): void {
  const server = hosts.named(host, at);
  const own = documents('fstab').flatMap((document) => (hosts.findOf(document) === server ? document.content : []));
  const alike =
    own.length === 0 && adopted?.servers.includes(server) ? adopted.entries.filter((one) => holdsBrick(one, path)) : [];
  for (const { target, at: line } of alike)
    draft.report(line, `The other servers with a brick in ${target} were assumed to mount it in the same way.`);
  const mounted = [
    ...own.map((entry) => ({ ...entry, entry })),
    // A UUID or a serial number belongs to the device of one host.
    ...alike.map((entry) => ({
      ...entry,
      entry,
      source: /UUID=|\/by-(?:id|\w*uuid)\//.test(entry.source) ? undefined : entry.source,
    })),
    ...devices
      .listedOn(server)
      .flatMap((device) =>
        device.mountPoints.map((target) => ({ ...device, source: device.path, target, entry: undefined })),
      ),
  ];
  const [under] = mounted
    .filter(({ target }) => target.startsWith('/') && isBelow(path, target))
    .sort((a, b) => b.target.length - a.target.length);
  const shared = under?.source === undefined ? undefined : devices.findShared(server, under.source, under.at);
  const backing =
    shared?.storage ?? devices.disk(server, under?.source, under?.at ?? at, under?.target === '/' ? 'os' : 'data');
  const brick = draft.add(
    Brick,
    { name: `${volume.name} on ${server.name}`, at },
    { volumeId: volume.id, serverId: server.id, backingId: backing.id, position, path },
  );
  if (under && under.target !== parentOf(path)) draft.set(brick, 'mountPoint', under.target, under.at);
  if (under?.fsType !== undefined && under.fsType !== 'xfs') draft.set(brick, 'format', under.fsType, under.at);
  if (!under?.entry) return;
  brickMounts.add(under.entry);
  const accessTimes = under.entry.options.findLast((option) => /^(?:no|rel|strict)atime$/.test(option)) ?? 'relatime';
  if (accessTimes !== 'noatime') draft.set(brick, 'accessTimes', accessTimes, under.at);
}

function mountVolume(
  scope: Scope,
  { host, path, options, at, isMounted }: RemoteMount,
  clients: readonly Server[],
): GlusterVolume {
  const { draft, hosts, networks, pools } = scope;
  const backups =
    optionValue(options, 'backup-volfile-servers', 'backupvolfile-server')?.split(':').filter(Boolean) ?? [];
  const peers = [host, ...backups].flatMap((one): readonly PeerName[] =>
    isLocalhost(one)
      ? clients.map((server) => ({
          host: server.hostName || (isIpAddress(server.name) ? server.name : ''),
          at,
          server,
        }))
      : [{ host: one, at }],
  );
  const name = path.split('/').find(Boolean) ?? '';
  const serverOf = (peer: PeerName): Server | undefined => peer.server ?? hosts.find(peer.host);
  const known = peers
    .flatMap((peer) => serverOf(peer) ?? [])
    .map((server) => pools.get(server))
    .find(Boolean);
  // The name may be an alias for all peers, such as a round-robin record.
  const sameName = known
    ? undefined
    : [...new Set(pools.values())].find(({ isListed, volumes }) => isListed && volumes.has(name));
  const imported = known ?? sameName ?? addPool(scope, peers, at, false);
  if (sameName)
    draft.report(at, `${quoted(host)} holds no brick. It was assumed to lead to the pool that has the volume ${name}.`);
  else addPeers(scope, imported, peers);
  networks.join(
    imported.network,
    clients.map((server) => ({ server, at })),
  );
  const volume =
    imported.volumes.get(name) ?? addUnlistedVolume(scope, imported, { name, at }, peers[0] && serverOf(peers[0]));
  if (backups.length === 0 && !isLocalhost(host) && !sameName && !isMounted)
    draft.set(volume, 'backupServers', 'none', at);
  return volume;
}

function isLocalhost(host: string): boolean {
  return /^(?:localhost|127\.0\.0\.1)$/.test(host);
}

function addUnlistedVolume(
  { draft, devices }: Scope,
  { pool, volumes, isListed }: ImportedPool,
  { name, at }: { readonly name: string; readonly at: SourceLine },
  peer: Server | undefined,
): GlusterVolume {
  const fields = { ...BLANK_VOLUME, poolId: pool.id, volumeName: name, form: 'distribute' as const };
  const volume = draft.add(GlusterVolume, { name, at }, fields, ['form', 'serverQuorum', 'pingTimeout', 'quorumType']);
  if (isListed)
    draft.mistake(
      volume,
      'gluster/mounted-volume-not-listed',
      at,
      `The volume ${quoted(name)} is mounted, but it is not among the volumes that the files list for its pool.`,
    );
  else draft.report(at, `No given file describes the volume ${quoted(name)}. Add the output of gluster volume info.`);
  // Without a brick, the volume would be simulated as down.
  if (peer && !isListed) {
    const backingId = devices.disk(peer, undefined, at).id;
    const brick = { volumeId: volume.id, serverId: peer.id, backingId, position: 0, path: '/bricks/unknown/brick' };
    const origin = { name: `${name} on ${peer.name}`, at };
    draft.markAssumed(draft.add(Brick, origin, brick, ['serverId', 'backingId', 'path']));
  }
  volumes.set(name, volume);
  return volume;
}

function copyOf(info: GlusterVolumeInfo): Copy {
  const bricks = info.bricks.map(({ host, path, at }, index) => ({
    name: `brick ${index + 1}`,
    value: `${host}:${path}`,
    at,
  }));
  const { form, setSize } = layoutOf(info);
  return {
    at: info.at,
    facts: [{ name: 'the type', value: `${form} ${setSize}`, at: info.at }, ...bricks, ...info.options],
  };
}
