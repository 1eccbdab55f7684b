import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { Address, Subnet } from '../elements/index.ts';
import { isConnected, type ConnectivityState } from './isConnected.ts';
import { isWithin } from './isSeparated.ts';

/** Counts the listed servers that a server reaches, itself included. Servers that are connected alike are tested once. */
export function createReachCounter(
  wiring: ConnectivityState,
  serverIds: readonly ElementId[],
  networkId: ElementId | undefined,
): (fromId: ElementId) => number {
  const { index, failed, isolations = [] } = wiring;
  // Which routed links a connection needs depends on both of its ends.
  const hasCutLink = index.all(Subnet).some(({ id }) => failed.has(id));
  const sides = isolations.flatMap(({ elementId, fromId }) => [elementId, fromId ?? elementId]);
  const keyOf = (id: ElementId): string => {
    let key = '';
    for (const address of index.by(Address, 'serverId', id)) key += `${address.networkId} ${failed.has(address.id)} `;
    for (const side of sides) key += isWithin(id, side, index);
    return key;
  };
  const running = serverIds.filter((id) => !failed.has(id));
  const classes = [...groupBy(running, hasCutLink ? (id) => id : keyOf).values()];
  return (fromId) =>
    classes.reduce((sum, alike) => {
      const otherId = alike.find((id) => id !== fromId) ?? fromId;
      if (isConnected(wiring, fromId, otherId, networkId)) return sum + alike.length;
      return keyOf(fromId) === keyOf(otherId) ? sum + alike.filter((id) => id === fromId).length : sum;
    }, 0);
}
