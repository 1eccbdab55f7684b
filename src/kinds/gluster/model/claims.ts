import { defineClaim, type ClaimType } from '#core/claims/claim.ts';
import { PATHS, PORTS } from '#kinds/common/index.ts';
import { Brick, GlusterVolume, Peer, Pool } from './elements.ts';
import { mountPointOf } from './mountPointOf.ts';
import { brickPorts, GLUSTERD_PORT } from './ports.ts';
import { thinArbiterOf } from './thinArbiter.ts';

export const PEER_SERVER = defineClaim({
  type: Peer,
  namespace: { label: 'peer' },
  valuesOf: ({ serverId }) => [serverId],
});

const POOL_PORTS = defineClaim({
  type: Pool,
  namespace: PORTS,
  valuesOf(pool) {
    const { first, last } = brickPorts(pool);
    return [GLUSTERD_PORT, `${first}-${last}`].map((text) => ({ text, holder: 'GlusterFS' }));
  },
  scopesOf: ({ id }, index) => index.by(Peer, 'poolId', id).map(({ serverId }) => serverId),
  hasPrecedence: true,
});

const THIN_ARBITER_PORT = defineClaim({
  type: GlusterVolume,
  namespace: PORTS,
  valuesOf: (volume) => (thinArbiterOf(volume) === undefined ? [] : [{ text: GLUSTERD_PORT, holder: 'GlusterFS' }]),
  scopesOf: (volume) => [thinArbiterOf(volume) ?? ''],
  hasPrecedence: true,
});

export const VOLUME_NAME = defineClaim({
  type: GlusterVolume,
  namespace: { label: 'volume name' },
  field: 'volumeName',
  scopesOf: ({ poolId }) => [poolId],
  isAllocatedGlobally: true,
});

export const BRICK_POSITION = defineClaim({
  type: Brick,
  namespace: { label: 'position' },
  field: 'position',
  scopesOf: ({ volumeId }) => [volumeId],
});

export const BRICK_DIRECTORY = defineClaim({
  type: Brick,
  namespace: PATHS,
  field: 'path',
  scopesOf: ({ serverId }) => [serverId],
});

/** The bricks on one disk share its mount point. */
export const BRICK_MOUNT_POINT = defineClaim({
  type: Brick,
  namespace: PATHS,
  valuesOf: (brick, index) => [{ text: mountPointOf(brick, index), holder: brick.backingId ?? '' }],
  scopesOf: ({ serverId }) => [serverId],
  admits: () => true,
});

export const claims: readonly ClaimType[] = [
  PEER_SERVER,
  POOL_PORTS,
  THIN_ARBITER_PORT,
  VOLUME_NAME,
  BRICK_POSITION,
  BRICK_DIRECTORY,
  BRICK_MOUNT_POINT,
];
