import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Violation } from '#core/rules/rule.ts';
import { Peer } from '../model/elements.ts';

/** The cause that the findings of a pool share until it has two servers. */
export function causeInEmptyPool(poolId: ElementId, index: DesignIndex): Pick<Violation, 'cause'> {
  return index.by(Peer, 'poolId', poolId).length < 2 ? { cause: `no servers in ${poolId}` } : {};
}
