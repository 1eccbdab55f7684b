import { ancestorsOf } from './ancestorsOf.ts';
import type { DesignIndex } from './designIndex.ts';
import type { ElementId } from './element.ts';
import { referencesIn } from './reference.ts';

/**
 * The element that stands for one that a picture does not show: the nearest that it belongs to, or else what it names, as a
 * replica without a disk names its server. `find` gives what the picture shows of an element.
 */
export function nearestShown<T>(
  index: DesignIndex,
  id: ElementId,
  find: (id: ElementId) => T | undefined,
): T | undefined {
  const element = index.get(id);
  const paths = (element && index.catalog.get(element.type)?.references) ?? [];
  // What has parts of its own, such as a cluster, is no part of the networks that it names.
  const isPart = element !== undefined && index.children(id).length === 0;
  const named = isPart ? referencesIn(element, paths).map(({ targetId }) => targetId) : [];
  return first([...ancestorsOf(index, id).map((one) => one.id), ...named], find);
}

function first<T>(ids: readonly ElementId[], find: (id: ElementId) => T | undefined): T | undefined {
  for (const id of ids) {
    const found = find(id);
    if (found !== undefined) return found;
  }
  return undefined;
}
