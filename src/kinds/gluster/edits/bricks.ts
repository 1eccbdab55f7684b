import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import {
  addSharedMount,
  assignAddress,
  mountsOf,
  nameWithServer,
  Server,
  whyDiskIsTaken,
  type Disk,
  type Mount,
} from '#kinds/common/index.ts';
import { maxBricksPerServer } from '../model/serversOverBrickLimit.ts';
import { Pool, type GlusterVolume } from '../model/elements.ts';
import { addBrick, bricksInSameSet, brickWithoutDisk, growthSuffix, whyServerCannotJoin } from './volumes.ts';

/** Turns a data disk into a brick of the volume. */
export function brickVerdict(disk: Disk, volume: GlusterVolume, index: DesignIndex): Verdict {
  const why = whyDiskIsTaken(index, disk) ?? whyServerCannotJoin(index, volume.poolId, disk.serverId);
  if (why !== undefined) return refuse(why);
  const server = index.find(Server, disk.serverId)?.name ?? 'The server';
  const { length } = bricksInSameSet(index, volume).filter((brick) => brick.serverId === disk.serverId);
  const isRepair = brickWithoutDisk(index, volume, disk.serverId) !== undefined;
  if (!isRepair && volume.form !== 'distribute' && length >= maxBricksPerServer(volume)) {
    const [has, all] = length === 1 ? ['a brick', 'Both'] : [`${length} bricks`, 'Too many'];
    return refuse(
      `${server} already has ${has} in this set of ${volume.name}. ${all} bricks would fail together. Use another server.`,
    );
  }
  return allow(
    `Add ${nameWithServer(index, disk)} to ${volume.name} as a brick${isRepair ? '' : growthSuffix(volume, index)}`,
    buildEdit(index.catalog, (builder) => addBrick(builder, volume.id, disk)),
  );
}

/** Mounts a volume on a server, at the same path as on other servers. */
export function mountGluster(volume: GlusterVolume, server: Server, index: DesignIndex): Verdict {
  if (mountsOf(index, volume.id).some((mount) => mount.serverId === server.id)) {
    return refuse(`${volume.name} is already mounted on ${server.name}.`);
  }
  return allow(
    `Mount ${volume.name} on ${server.name}`,
    buildEdit(index.catalog, (builder) => {
      const networkId = builder.index.find(Pool, volume.poolId)?.networkId;
      if (networkId !== undefined) assignAddress(builder, server.id, networkId);
      addSharedMount(builder, volume.id, { serverId: server.id, stem: volume.volumeName });
    }),
  );
}

/** Makes the volume the source of an existing mount. */
export function linkMount(mount: Mount, volume: GlusterVolume, index: DesignIndex): Verdict {
  if (mount.sourceId === volume.id) return refuse(`${mount.name} already mounts ${volume.name}.`);
  return allow(
    `Mount ${volume.name} at ${mount.path} on ${index.find(Server, mount.serverId)?.name ?? 'its server'}`,
    buildEdit(index.catalog, (builder) => {
      const networkId = builder.index.find(Pool, volume.poolId)?.networkId;
      for (const serverId of [mount.serverId, ...mount.standbyIds]) {
        if (networkId !== undefined) assignAddress(builder, serverId, networkId);
      }
      builder.patch(mount, { sourceId: volume.id });
    }),
  );
}
