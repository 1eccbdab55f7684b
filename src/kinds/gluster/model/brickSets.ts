import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Brick, GlusterVolume } from './elements.ts';

/** Consecutive bricks that hold the same files. */
export interface BrickSet {
  /** In `volume create` order. The first brick breaks quorum ties. */
  readonly bricks: readonly Brick[];
  /** The brick that holds only metadata: the last of each set in an arbiter volume. */
  readonly arbiter: Brick | undefined;
}

/** How many bricks `volume create` puts into one set of the volume (gluster(8)). */
export function bricksPerSet(volume: GlusterVolume): number {
  if (volume.form === 'distribute') return 1;
  if (volume.form === 'thin-arbiter') return 2;
  return volume.form === 'arbiter' ? 3 : volume.setSize;
}

/** The volume's bricks in the order in which `volume create` lists them. */
export function bricksOf(index: DesignIndex, volume: GlusterVolume): readonly Brick[] {
  return index.by(Brick, 'volumeId', volume.id).toSorted((a, b) => a.position - b.position);
}

/** The volume's sets of consecutive bricks. The last set may be incomplete in an unfinished design. */
export function brickSetsOf(index: DesignIndex, volume: GlusterVolume): readonly BrickSet[] {
  const bricks = bricksOf(index, volume);
  const size = bricksPerSet(volume);
  return Array.from({ length: Math.ceil(bricks.length / size) }, (_, at) => {
    const members = bricks.slice(at * size, (at + 1) * size);
    return { bricks: members, arbiter: volume.form === 'arbiter' ? members[2] : undefined };
  });
}

/** The set that a brick is in. */
export function setOf(brickId: string, index: DesignIndex): BrickSet | undefined {
  const volume = index.find(GlusterVolume, index.find(Brick, brickId)?.volumeId);
  return volume && brickSetsOf(index, volume).find(({ bricks }) => bricks.some(({ id }) => id === brickId));
}

const arbiters = memoize((index: DesignIndex) => {
  const sets = index.all(GlusterVolume).flatMap((volume) => brickSetsOf(index, volume));
  return new Set(sets.flatMap(({ arbiter }) => (arbiter === undefined ? [] : arbiter.id)));
});

/** True for an arbiter brick, which holds only metadata. */
export function isArbiter(brick: Brick, index: DesignIndex): boolean {
  return arbiters(index).has(brick.id);
}
