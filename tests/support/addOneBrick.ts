import type { ElementId } from '../../src/core/model/element.ts';
import { Brick, GlusterVolume, Pool } from '../../src/kinds/gluster/index.ts';
import type { Builder } from '../../src/templates/builder.ts';

/** A volume of a single brick; its name is its id, and that of its brick is `brick-<name>`. */
export interface OneBrick {
  readonly name: string;
  readonly serverId: ElementId;
  /** What the brick lies on. */
  readonly backingId: ElementId;
  /** The pool that the volume belongs to: one of its own, if none is given. */
  readonly poolId?: ElementId;
}

/** Adds the volume and its brick to a design; gives the id of the volume. */
export function addOneBrick(build: Builder, { name, serverId, backingId, poolId }: OneBrick): ElementId {
  const volumeId = build.add(GlusterVolume, name, name, {
    poolId: poolId ?? build.add(Pool, `pool-${name}`, 'GlusterFS', {}),
    volumeName: name,
    form: 'distribute',
    setSize: 1,
    redundancy: 0,
    quorumType: 'default',
    serverQuorum: 'off',
    pingTimeout: 20,
  });
  build.add(Brick, `brick-${name}`, `Brick of ${name}`, {
    volumeId,
    serverId,
    backingId,
    position: 0,
    path: `/data/glusterfs/${name}/brick`,
  });
  return volumeId;
}
