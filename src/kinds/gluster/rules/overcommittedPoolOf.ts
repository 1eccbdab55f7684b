import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { Disk } from '#kinds/common/index.ts';

/** A thin pool and the thin volumes that the design specifies for it. */
export interface ThinPool {
  /** The total size of the pool's thin volumes, in bytes. */
  readonly promised: number;
  /** The pool size in bytes: the smallest size that any volume specifies for it, or infinity if none does. */
  readonly size: number;
}

const thinPools = memoize((index: DesignIndex): ReadonlyMap<string, ThinPool> => {
  const pools = new Map<string, ThinPool>();
  for (const disk of index.all(Disk)) {
    if (!disk.thinPool) continue;
    const before = pools.get(keyOf(disk)) ?? { promised: 0, size: Number.POSITIVE_INFINITY };
    const size = Math.min(before.size, disk.thinPoolSize ?? Number.POSITIVE_INFINITY);
    pools.set(keyOf(disk), { promised: before.promised + (disk.size ?? 0), size });
  }
  return pools;
});

export function overcommittedPoolOf(disk: Disk, index: DesignIndex): ThinPool | undefined {
  const pool = thinPools(index).get(keyOf(disk));
  return pool && pool.promised > pool.size ? pool : undefined;
}

function keyOf({ serverId, thinPool }: Disk): string {
  return `${serverId} ${thinPool ?? ''}`;
}
