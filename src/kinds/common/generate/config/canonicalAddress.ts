import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { Address, Network } from '../../model/elements/index.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';

/** The order in which network purposes are tried to choose the address for a hostname, when nothing refers to servers by name. */
const PURPOSES: readonly Network['purpose'][] = ['client', 'cluster', 'storage', 'replication', 'management'];

/**
 * The address that a server's hostname resolves to on all hosts. GlusterFS pools and NAS filers refer to hosts by name, so their network has
 * priority, followed by the client network. Other addresses get their own names.
 */
export function canonicalAddress(index: DesignIndex, serverId: ElementId): Address | undefined {
  const addresses = index.by(Address, 'serverId', serverId).filter((address) => address.ip !== '');
  // A malformed address is used last, so that it does not hide the findings about a valid one.
  return addresses.toSorted(
    (a, b) => rank(index, a) - rank(index, b) || Number(isIpAddress(b.ip)) - Number(isIpAddress(a.ip)),
  )[0];
}

const namingNetworks = memoize(
  (index: DesignIndex) =>
    new Set(
      index.all(Network).flatMap(({ id }) => (index.referrers(id).some(({ spec }) => spec.namesHosts) ? [id] : [])),
    ),
);

function rank(index: DesignIndex, address: Address): number {
  if (namingNetworks(index).has(address.networkId)) return -1;
  const purpose = index.find(Network, address.networkId)?.purpose;
  return purpose === undefined ? PURPOSES.length : PURPOSES.indexOf(purpose);
}
