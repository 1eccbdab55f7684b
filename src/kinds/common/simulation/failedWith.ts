import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { propagateFailures } from '#core/simulation/propagateFailures.ts';
import { simulation } from './index.ts';

/** A location or failure domain, and the servers, devices and networks that fail with it in the simulation. */
export function failedWith(domainId: ElementId, index: DesignIndex): ReadonlySet<ElementId> {
  const known = knownFalls(index);
  const fallen = known.get(domainId) ?? propagateFailures([domainId], index, [simulation]);
  known.set(domainId, fallen);
  return fallen;
}

const knownFalls = memoize((_index: DesignIndex) => new Map<ElementId, ReadonlySet<ElementId>>());
