import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { Mount, Service } from './elements/index.ts';

/** An unknown preferred server is one of those that can run the element. An unknown data directory may be on any mount, or on none. */
export function placeholderCandidates(
  element: ElementBase,
  field: string,
  index: DesignIndex,
): readonly object[] | undefined {
  if (!isA(Mount, element) && !isA(Service, element)) return undefined;
  if (field === 'serverId') {
    const ids = [element.serverId, ...element.standbyIds].sort();
    return ids.map((serverId) => ({ serverId, standbyIds: ids.filter((id) => id !== serverId) }));
  }
  if (field !== 'dataPath') return undefined;
  const paths = [element.serverId, ...element.standbyIds.slice(0, MAX_MOUNTS)]
    .flatMap((id) => index.by(Mount, 'serverId', id).slice(0, MAX_MOUNTS))
    .map(({ path }) => path);
  return ['', `/var/lib/name${element.order}`, ...[...new Set(paths)].sort()].map((dataPath) => ({ dataPath }));
}

const MAX_MOUNTS = 8;
