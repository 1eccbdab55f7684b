import type { DesignIndex } from '#core/model/designIndex.ts';
import { Mount } from '../../model/elements/index.ts';
import { pathInside } from '../../model/values/pathInside.ts';

/**
 * The mounts whose path a user's edit has changed, before and after. An empty path and `/` are ignored, because they occur while
 * a path is being typed.
 */
export function movedMounts(
  before: DesignIndex,
  after: DesignIndex,
): readonly { readonly old: Mount; readonly path: string }[] {
  return after.all(Mount).flatMap(({ id, path }) => {
    const old = before.find(Mount, id);
    return old === undefined || old.path === path || pathInside(path, '') === '' ? [] : [{ old, path }];
  });
}
