import type { ElementId } from '#core/model/element.ts';
import {
  noOffer,
  type Offer,
  type PathContext,
  type StorageContext,
  type StorageLayer,
  type StorageLayers,
  type SystemPath,
} from '#core/storage/offer.ts';
import { isConnected, Server, wiringOf } from '#kinds/common/index.ts';
import { brickSetsOf, bricksOf } from '../model/brickSets.ts';
import { GlusterVolume, Peer, Pool, type Brick } from '../model/elements.ts';
import { lockLease } from '../model/timeouts.ts';
import { usableSize } from '../model/usableSize.ts';
import { stopsBricks } from './serverQuorum.ts';
import { setAccess, whyNotServed } from './setAccess.ts';

const HEALTHY: ReadonlySet<ElementId> = new Set();

const brick: StorageLayer<Brick> = {
  restsOn: (element) => (element.backingId === undefined ? [] : [element.backingId]),
  offer: offerBrick,
  reaches: (element) => [element.serverId],
};

const volume: StorageLayer<GlusterVolume> = {
  technology: 'GlusterFS',
  restsOn: (element, index) => bricksOf(index, element).map((member) => member.id),
  offer: offerVolume,
  size: usableSize,
  systemPath: nameVolume,
  reaches: reachesVolume,
  servesOverNetwork: true,
};

/** The storage layers of this kind, by element type. */
export const storage: StorageLayers = { brick, 'gluster-volume': volume };

/** The element types that provide no storage, with the reason. */
export const noStorage: Readonly<Record<string, string>> = {
  'gluster-pool': 'A pool provides storage through its volumes.',
  'gluster-peer': 'A pool membership does not provide storage.',
};

function offerBrick(element: Brick, serverId: ElementId, { index, simulation, offerOf }: StorageContext): Offer {
  const { failed } = simulation;
  if (failed.has(serverId)) return noOffer('file', 'The server is down.');
  if (failed.has(element.id)) return noOffer('file', `${element.name} is down.`);
  if (serverId !== element.serverId) return noOffer('file', `${element.name} belongs to another server.`);
  if (element.backingId === undefined) return noOffer('file', `${element.name} has no disk.`);
  const below = offerOf(element.backingId, serverId);
  if (below.access !== 'read-write') return noOffer('file', below.why ?? 'Its disk is unavailable.');
  const owner = index.find(GlusterVolume, element.volumeId);
  if (owner && stopsBricks(owner, serverId, wiringOf(index, simulation))) {
    return noOffer('file', 'Server quorum is lost: glusterd stopped the brick.');
  }
  return { medium: 'file', access: 'read-write', concurrent: false };
}

function offerVolume(element: GlusterVolume, serverId: ElementId, context: StorageContext): Offer {
  const { index, simulation } = context;
  if (simulation.failed.has(serverId)) return noOffer('file', 'The server is down.');
  const refusal = whyNotServed(element, context);
  if (refusal !== undefined) return noOffer('file', refusal);
  const sets = brickSetsOf(index, element);
  const access = sets.map((set) => setAccess(element, set, serverId, context));
  const lost = access.find((set) => !set.usable);
  if (!lost) return { medium: 'file', access: 'read-write', concurrent: true, why: access[0]?.why ?? '' };
  const lostSets = access.filter((set) => !set.usable).length;
  // After losing a set, a volume hides that set's files and rejects some new files, so no service can run on it.
  const scope = sets.length > 1 ? `${lostSets} of ${sets.length} sets are unavailable. ` : '';
  return noOffer('file', scope + lost.why);
}

function reachesVolume(element: GlusterVolume, { index }: PathContext): readonly ElementId[] {
  const wiring = { index, failed: HEALTHY };
  const networkId = index.find(Pool, element.poolId)?.networkId;
  const brickServers = [...new Set(bricksOf(index, element).map((member) => member.serverId))];
  if (brickServers.length === 0) return [];
  return index
    .all(Server)
    .filter((server) => brickServers.every((id) => isConnected(wiring, server.id, id, networkId)))
    .map((server) => server.id);
}

/** The mount source for mount.glusterfs. One server provides the volume file, and the others are its backups at mount time. */
function nameVolume(element: GlusterVolume, serverId: ElementId, paths: PathContext): SystemPath | undefined {
  if (element.volumeName === '' || !reachesVolume(element, paths).includes(serverId)) return undefined;
  const ids = [
    ...bricksOf(paths.index, element).map((member) => member.serverId),
    ...paths.index.by(Peer, 'poolId', element.poolId).map((peer) => peer.serverId),
  ];
  const [first, ...backups] = [...new Set(ids)].flatMap((id) => paths.index.find(Server, id)?.hostName ?? []);
  if (first === undefined) return undefined;
  const standIns =
    backups.length > 0 && element.backupServers !== 'none' ? [`backup-volfile-servers=${backups.join(':')}`] : [];
  return {
    device: `${first}:/${element.volumeName}`,
    fstype: 'glusterfs',
    options: ['_netdev', ...standIns],
    share: { lease: lockLease(element) },
  };
}
