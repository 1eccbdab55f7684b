import { memoize } from '#core/lazy.ts';
import { referencesOf, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import {
  Address,
  Disk,
  FailureDomain,
  Filesystem,
  Mount,
  Network,
  Server,
  Site,
  Subnet,
  wiringOf,
} from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../model/elements.ts';
import { countPeers, peersNeeded } from '../../simulation/serverQuorum.ts';

const SHARED = [Network, Subnet, Site, FailureDomain];
/** Among these, a failure spreads only along references and through server quorum. */
const TYPES = new Set(
  [...SHARED, Server, Address, Disk, Filesystem, Mount, Pool, Peer, GlusterVolume, Brick].map(({ type }) => type),
);
/** The smallest pool that keeps the default server quorum without one peer. */
const MIN_PEERS = 3;

/**
 * The elements that decide what the loss of a server does to a pool with its clients: the volumes that it stores or mounts, with all that they
 * need. Undefined if the loss can reach further.
 */
export function reachOfLoss(serverId: ElementId, group: ViewContext): readonly ElementBase[] | undefined {
  const { index } = group;
  const [server, [pool]] = [index.find(Server, serverId), intactPoolOf(group)];
  if (!server || !pool) return undefined;
  const usersOf = ({ id }: ElementBase): ElementBase[] => index.referrers(id).map(({ element }) => element);
  const peers = index.by(Peer, 'poolId', pool.id);
  const seeds = [...closure([server], usersOf), ...peers.slice(0, MIN_PEERS), ...sharedIn(index)];
  const reach = closure(seeds, (element) => [
    ...referencesOf(element, index.catalog).flatMap(({ targetId }) => index.get(targetId) ?? []),
    ...(isA(GlusterVolume, element) ? usersOf(element) : []),
    ...index.by(Address, 'serverId', element.id),
    ...index.by(Peer, 'serverId', element.id),
  ]);
  const lost = index.by(Peer, 'serverId', serverId).length;
  const keepsQuorum = (total: number): boolean => total - lost >= peersNeeded(pool, total);
  return keepsQuorum(peers.length) && keepsQuorum(reach.filter((one) => isA(Peer, one)).length) ? reach : undefined;
}

/** The only pool of a group that has nothing but plain servers besides, if the server of each brick reaches all peers. Otherwise none. */
const intactPoolOf = memoize(({ index, simulation, managed }: ViewContext): readonly Pool[] => {
  const [pool, ...others] = index.all(Pool);
  if (!pool || others.length + managed.length > 0 || !index.elements.every(({ type }) => TYPES.has(type))) return [];
  const wiring = wiringOf(index, simulation);
  const isIntact = index.all(Brick).every(({ volumeId, serverId }) => {
    const volume = index.find(GlusterVolume, volumeId);
    const peers = volume && countPeers(volume, serverId, wiring);
    return peers && peers.reached === peers.total;
  });
  return isIntact ? [pool] : [];
});

function sharedIn(index: DesignIndex): readonly ElementBase[] {
  return SHARED.flatMap((type) => index.all<ElementBase>(type));
}

function closure(start: readonly ElementBase[], next: (element: ElementBase) => readonly ElementBase[]): ElementBase[] {
  const found = new Set(start);
  // The loop also visits the elements that it adds.
  for (const element of found) for (const other of next(element)) found.add(other);
  return [...found];
}
