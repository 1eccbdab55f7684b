import { groupBy } from '#core/model/groupBy.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import type { EventDescription, Reaction, SimulationContext } from '#core/simulation/behavior.ts';
import { Address, Network, type Service } from '../model/elements/index.ts';
import { movedWithoutAddress, serviceEndpoints, type ServiceEndpoint } from './serviceEndpoints.ts';

/** Logs the services that became unreachable or reachable again. The saved state is the keys of the unreachable endpoints. */
export function describeReachability(before: readonly string[], context: SimulationContext): Reaction {
  const moved = movedWithoutAddress(context);
  // Fast path: most simulations lose no network, and they run after every edit.
  if (before.length + moved.length === 0 && !hasLostAddresses(context)) return { facts: before, steps: [] };
  const ways = serviceEndpoints(context);
  const closed = ways.filter(({ closedWhile }) => closedWhile !== undefined);
  const reopened = ways.filter(({ key, closedWhile }) => closedWhile === undefined && before.includes(key));
  return {
    facts: [...closed.map(({ key }) => key), ...moved.map(({ id }) => id)],
    steps: [
      ...describeMoved(moved.filter(({ id }) => !before.includes(id))),
      ...describeUnreachable(closed.filter(({ key }) => !before.includes(key))),
      ...describeByAddress(reopened, (services, ip, { length }) => ({
        text: `${services} ${length === 1 ? 'is' : 'are'} reachable at ${ip} again.`,
        why: '',
        mood: 'good',
      })),
    ],
  };
}

export function describeMoved(services: readonly Service[]): readonly EventDescription[] {
  const text = `Clients cannot reach ${joinNames(services.map(({ name }) => name))} after the failover.`;
  const why = 'No virtual IP address has moved, so they still connect to the preferred server.';
  return services.length === 0 ? [] : [{ elementIds: services.map(({ id }) => id), text, why, mood: 'bad' }];
}

function hasLostAddresses({ index, simulation }: SimulationContext): boolean {
  if (simulation.isolations.length > 0) return true;
  return [...simulation.failed].some((id) => index.find(Network, id) ?? index.find(Address, id));
}

/** Logs a service's unreachable addresses: one sentence per address, or a single sentence if all are unreachable. */
export function describeUnreachable(ways: readonly ServiceEndpoint[]): readonly EventDescription[] {
  const closed = ways.filter(({ closedWhile }) => closedWhile !== undefined);
  return describeByAddress(closed, (services, ip, [first]) => ({
    text: `Clients cannot reach ${services} at ${ip} while ${first.closedWhile}.`,
    why: first === closed[0] ? 'This does not stop or move any service unless the link is monitored.' : '',
    mood: 'bad',
  }));
}

function describeByAddress(
  ways: readonly ServiceEndpoint[],
  say: (
    services: string,
    ip: string,
    alike: readonly [ServiceEndpoint, ...ServiceEndpoint[]],
  ) => Omit<EventDescription, 'elementIds'>,
): readonly EventDescription[] {
  return [...groupBy(ways, ({ address }) => address.id).values()].map((alike) => {
    const [{ address }] = alike;
    return {
      elementIds: [address.id, ...alike.map(({ service }) => service.id)],
      ...say(joinNames(alike.map(({ service }) => service.name)), address.ip || address.name, alike),
    };
  });
}
