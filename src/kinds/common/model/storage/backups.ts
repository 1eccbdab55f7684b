import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { Mount } from '../elements/index.ts';

/** The storage that is backed up to another machine through any of its mounts. */
const backedUp = memoize(
  (index: DesignIndex): ReadonlySet<ElementId> =>
    new Set(
      index.all(Mount).flatMap(({ backup, sourceId }) => {
        const isElsewhere = backup === 'other-machine' || backup === 'other-site';
        return isElsewhere && sourceId !== undefined ? [sourceId] : [];
      }),
    ),
);

/** True if the design specifies a backup of the storage on another machine. */
export function isBackedUp(sourceId: ElementId | undefined, index: DesignIndex): boolean {
  return sourceId !== undefined && backedUp(index).has(sourceId);
}
