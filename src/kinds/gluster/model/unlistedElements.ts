import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { unlisted, type Unlisted } from '#core/model/unlisted.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Disk, Server } from '#kinds/common/index.ts';
import { Brick, GlusterVolume, Peer } from './elements.ts';

/** A volume of unknown type may have more bricks on other peers. A brick on an unknown disk may be a mount point itself. */
export function unlistedElements({ index }: Pick<ViewContext, 'index'>): readonly Unlisted[] {
  const volumes = index
    .all(GlusterVolume)
    .filter((volume) => hasPlaceholder(volume, 'form'))
    .map((cause) => ({ cause, elements: [1, 2].flatMap((position) => brickOnNewPeer(cause, position)) }));
  const bricks = index.all(Brick).flatMap(({ id, path, backingId }) => {
    const cause = index.find(Disk, backingId);
    return cause && hasPlaceholder(cause, 'device') ? { cause, elements: [{ id, mountPoint: path }] } : [];
  });
  return [...volumes, ...bricks];
}

function brickOnNewPeer(volume: GlusterVolume, position: number): Unlisted['elements'] {
  const key = `-${position}`;
  const server = unlisted(Server, volume, { hostName: `${volume.id}${key}` }, key);
  const disk = unlisted(Disk, volume, { serverId: server.id, purpose: 'data', device: '/dev/sdb' }, key);
  const brick = { volumeId: volume.id, serverId: server.id, backingId: disk.id, position, path: '/bricks/other/brick' };
  return [
    server,
    disk,
    unlisted(Peer, volume, { poolId: volume.poolId, serverId: server.id }, key),
    unlisted(Brick, volume, brick, key),
  ];
}
