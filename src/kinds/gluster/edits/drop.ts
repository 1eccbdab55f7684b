import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { addDisk, Disk, fittingDisk, Server, mountOnAnyServer } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { bricksOf } from '../model/brickSets.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../model/elements.ts';
import { brickVerdict, mountGluster } from './bricks.ts';
import { dropFirstBrick, dropVolume } from './dropVolume.ts';
import { dropBrick, missingBricks } from './newBricks.ts';
import {
  addBrick,
  addPeer,
  joinsFirstSet,
  joinPool,
  leavePool,
  referenceDisk,
  growthSuffix,
  whyServerCannotJoin,
} from './volumes.ts';

/** Decides what dropping a new palette item on `target` does: the resulting edit, or the reason why it is refused. */
export function dropNew(item: string, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  switch (item) {
    case 'gluster-volume':
      return dropVolume(target, context);
    case 'brick':
      return index.all(GlusterVolume).length > 0 ? dropBrick(target, index) : dropFirstBrick(target, context);
    case 'server':
      return isA(Pool, target) ? addServerTo(target, index) : undefined;
    case 'disk-data':
      return isA(GlusterVolume, target) ? dropBrick(target, index) : undefined;
    case 'mount':
      return isA(GlusterVolume, target) ? mountSomewhere(target, context) : undefined;
    default:
      return undefined;
  }
}

/** The volume that gets a new brick when a server joins the pool: its only one, while that is a single small set or has an incomplete one. */
function growingVolume(pool: Pool, index: DesignIndex): GlusterVolume | undefined {
  const [volume, second] = index.by(GlusterVolume, 'poolId', pool.id);
  if (!volume || second) return undefined;
  return joinsFirstSet(volume, bricksOf(index, volume).length) || missingBricks(volume, index) > 0 ? volume : undefined;
}

/** Adds a peer with a data disk, which becomes a brick while the pool's only volume is still growing. */
export function addServerTo(pool: Pool, index: DesignIndex): Verdict {
  const volume = growingVolume(pool, index);
  return allow(
    volume
      ? `Add a server with a brick of ${volume.name} to ${pool.name}${growthSuffix(volume, index)}`
      : `Add a server to ${pool.name}`,
    buildEdit(index.catalog, (builder) => {
      const serverId = addPeer(builder, pool.id);
      const disk = addDisk(builder, serverId, 'data');
      if (volume) addBrick(builder, volume.id, disk);
    }),
  );
}

function mountSomewhere(volume: GlusterVolume, context: EditContext): Verdict {
  const { index } = context;
  const peers = new Set(index.by(Peer, 'poolId', volume.poolId).map((peer) => peer.serverId));
  const servers = index.all(Server);
  const clientsFirst = [
    ...servers.filter((server) => !peers.has(server.id)),
    ...servers.filter((server) => peers.has(server.id)),
  ];
  return mountOnAnyServer(volume, clientsFirst, context);
}

/** The edit for dropping an existing element on `target`. */
export function dropMoved(
  moved: ElementBase,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index } = context;
  if (isA(Server, moved) && isA(GlusterVolume, target)) {
    const isPeer = index.by(Peer, 'serverId', moved.id).some(({ poolId }) => poolId === target.poolId);
    return isPeer ? undefined : context.link(moved.id, target.id);
  }
  if (isA(Server, moved)) return moveServer(moved, target, context);
  if (isA(Disk, moved) && isA(GlusterVolume, target)) return brickVerdict(moved, target, index);
  if (isA(GlusterVolume, moved)) {
    if (isA(Server, target)) return mountGluster(moved, target, index);
    return target
      ? undefined
      : refuse(`${moved.name} cannot be moved out of its pool. Drop it onto a server to mount it there.`);
  }
  if (!isA(Brick, moved)) return undefined;
  const volume = index.find(GlusterVolume, moved.volumeId)?.name ?? 'a volume';
  return refuse(`This brick belongs to ${volume}. Remove it from the volume first.`);
}

function moveServer(
  server: Server,
  target: ElementBase | undefined,
  { index, containerOf }: EditContext,
): Verdict | undefined {
  const [peer] = index.by(Peer, 'serverId', server.id);
  const own = index.find(Pool, peer?.poolId);
  if (isA(Pool, target) && own?.id === target.id) return refuse(`${server.name} is already a peer in ${target.name}.`);
  const brick = own && index.by(Brick, 'serverId', server.id)[0];
  const volume = brick && index.find(GlusterVolume, brick.volumeId);
  const isLeaving = own !== undefined && (isA(Pool, target) || (!target && containerOf(server.id) === own.id));
  if (isLeaving && volume)
    return refuse(`${server.name} has a brick of ${volume.name}. To take it out of the pool, delete the brick first.`);
  if (isA(Pool, target)) return takeIn(server, target, index);
  if (!isLeaving) return undefined;
  return allow(
    `Remove ${server.name} from ${own.name}`,
    buildEdit(index.catalog, (builder) => leavePool(builder, own.id, server.id)),
  );
}

function takeIn(server: Server, pool: Pool, index: DesignIndex): Verdict {
  const why = whyServerCannotJoin(index, pool.id, server.id);
  if (why !== undefined) return refuse(why);
  const volume = growingVolume(pool, index);
  const disk = volume && fittingDisk(index, referenceDisk(index, volume), server.id);
  const brick = disk ? ` with a brick of ${volume.name}` : '';
  return allow(
    `Add ${server.name}${brick} to ${pool.name}${disk ? growthSuffix(volume, index) : ''}`,
    buildEdit(index.catalog, (builder) => {
      joinPool(builder, pool.id, server.id);
      if (volume && disk) addBrick(builder, volume.id, disk);
    }),
  );
}
