import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { uniqueNames } from '#kinds/common/index.ts';
import { Lun } from './elements.ts';

/**
 * Each LUN with its name in the bundle, for its scripts and for CONFIRM. That is its alias, with a number if an earlier LUN has the
 * same alias on other hosts.
 */
export const lunNames = memoize((index: DesignIndex): readonly (readonly [Lun, string])[] => {
  const luns = index.all(Lun);
  const unique = uniqueNames(luns.map(({ alias }) => alias));
  const firsts = new Map(luns.toReversed().map((lun) => [lun.alias, lun]));
  return luns.map((lun) => [lun, firsts.get(lun.alias) === lun ? lun.alias : unique(lun.alias)]);
});
