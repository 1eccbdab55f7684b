import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, firstAllowed, refuse, type Action, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { Disk, findOrAddMatchingDisk, fittingDisk, Server } from '#kinds/common/index.ts';
import { bricksOf, bricksPerSet } from '../model/brickSets.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../model/elements.ts';
import { brickVerdict } from './bricks.ts';
import { addBrick, addPeer, bricksInSameSet, brickWithoutDisk, whyServerCannotJoin } from './volumes.ts';

/** Adds a brick from the palette to a volume, pool, server or data disk. An undefined `target` is the diagram background. */
export function dropBrick(target: ElementBase | undefined, index: DesignIndex): Verdict | undefined {
  const volumes = volumesFor(target, index);
  if (!volumes) return undefined;
  // Prefer a volume with an incomplete brick set.
  const ranked = volumes.toSorted((a, b) => Number(missingBricks(b, index) > 0) - Number(missingBricks(a, index) > 0));
  const verdicts = ranked.map((volume) => {
    if (isA(Disk, target)) return brickVerdict(target, volume, index);
    return isA(Server, target) ? brickOnServer(target, volume, index) : addBricks(volume, 1, index);
  });
  const [first] = verdicts;
  return firstAllowed(
    verdicts,
    first?.ok === false ? first.why : 'A brick requires a GlusterFS volume. Add one first.',
  );
}

/** The "Add a brick" action, and an action that completes the last set if it lacks several bricks. */
export function brickAdditions(volume: GlusterVolume, index: DesignIndex): Action[] {
  const missing = missingBricks(volume, index);
  const offer = (id: string, count: number): Action => {
    const { label, edit } = addBricks(volume, count, index);
    return { id, label, edit };
  };
  return [offer('add-brick', 1), ...(missing > 1 ? [offer('complete-set', missing)] : [])];
}

/** Adds the bricks that the last set lacks, on further servers if necessary. */
export function completeSet(volume: GlusterVolume, index: DesignIndex): Verdict {
  return addBricks(volume, missingBricks(volume, index), index);
}

/** The candidate volumes for a brick dropped on the target. Undefined if the target accepts no bricks. */
function volumesFor(target: ElementBase | undefined, index: DesignIndex): readonly GlusterVolume[] | undefined {
  if (!target) return index.all(GlusterVolume);
  if (isA(GlusterVolume, target)) return [target];
  if (isA(Pool, target)) return index.by(GlusterVolume, 'poolId', target.id);
  if (!isA(Server, target) && !isA(Disk, target)) return undefined;
  const [peer] = index.by(Peer, 'serverId', isA(Disk, target) ? target.serverId : target.id);
  return peer ? index.by(GlusterVolume, 'poolId', peer.poolId) : index.all(GlusterVolume);
}

/** The number of bricks that the volume needs to complete its sets. */
export function missingBricks(volume: GlusterVolume, index: DesignIndex): number {
  const [count, size] = [bricksOf(index, volume).length, bricksPerSet(volume)];
  return count > 0 && count % size === 0 ? 0 : size - (count % size);
}

/** Adds a brick on a free or new disk of the server. */
export function brickOnServer(server: Server, volume: GlusterVolume, index: DesignIndex): Verdict {
  const why = whyServerCannotJoin(index, volume.poolId, server.id);
  if (why !== undefined) return refuse(why);
  const isRepair = brickWithoutDisk(index, volume, server.id) !== undefined;
  if (!isRepair && bricksInSameSet(index, volume).some((brick) => brick.serverId === server.id)) {
    return refuse(
      `${server.name} already has a brick in this set of ${volume.name}. Both bricks would fail together. Use another server.`,
    );
  }
  return allow(
    isRepair
      ? `Give the brick of ${volume.name} on ${server.name} a disk`
      : `Add a brick on ${server.name} to ${volume.name}`,
    buildEdit(index.catalog, (builder) => addBrickOn(builder, volume, server.id)),
  );
}

function addBricks(volume: GlusterVolume, count: number, index: DesignIndex): Verdict & { readonly ok: true } {
  return {
    ok: true,
    label: `Add ${count === 1 ? 'a brick' : `${count} bricks`} to ${volume.name}`,
    edit: buildEdit(index.catalog, (builder) => {
      for (let added = 0; added < count; added += 1) {
        const current = builder.index.find(GlusterVolume, volume.id) ?? volume;
        addBrickOn(builder, current, nextServer(current, builder.index) ?? addPeer(builder, volume.poolId));
      }
    }),
  };
}

/** Uses a free data disk that is large enough, or adds one. */
function addBrickOn(builder: EditBuilder, volume: GlusterVolume, serverId: ElementId): void {
  addBrick(builder, volume.id, findOrAddMatchingDisk(builder, diskToMatch(volume, builder.index), serverId));
}

/** The disk whose size the next brick needs. An arbiter stores only metadata, so any disk is large enough. */
function diskToMatch(volume: GlusterVolume, index: DesignIndex): Disk | undefined {
  const set = bricksInSameSet(index, volume);
  if (volume.form === 'arbiter' && set.length === 2) return undefined;
  return index.find(Disk, (set[0] ?? bricksOf(index, volume)[0])?.backingId);
}

/** The peer with the fewest bricks and none in the current set, or else a server in no pool that has a free data disk. */
function nextServer(volume: GlusterVolume, index: DesignIndex): ElementId | undefined {
  const inSet = new Set(bricksInSameSet(index, volume).map((brick) => brick.serverId));
  const load = (serverId: ElementId): number => index.by(Brick, 'serverId', serverId).length;
  const peerIds = index.by(Peer, 'poolId', volume.poolId).map((peer) => peer.serverId);
  const spareIds = index
    .all(Server)
    .map(({ id }) => id)
    .filter((id) => index.by(Peer, 'serverId', id).length === 0 && fittingDisk(index, diskToMatch(volume, index), id))
    .filter((id) => whyServerCannotJoin(index, volume.poolId, id) === undefined);
  return [...peerIds.toSorted((a, b) => load(a) - load(b)), ...spareIds].find((id) => !inSet.has(id));
}
