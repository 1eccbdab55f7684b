import type { ElementId } from '#core/model/element.ts';
import { placementOf, type Placement } from '#core/model/simulationState.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { Reaction, SimulationContext } from '#core/simulation/behavior.ts';
import type { Service } from '../model/elements/index.ts';
import { wiringOf } from '../model/servers/isConnected.ts';
import { ANY_CLIENT, isSeparated } from '../model/servers/isSeparated.ts';
import { otherSoftwareOf } from '../model/services/otherFailover.ts';
import { groupServices } from '../model/services/serviceGroups.ts';
import { isCloned, relationsOf } from '../model/services/servicePlacement.ts';
import { candidateServersOf } from '../model/storage/dataMount.ts';
import { activeHosts } from './currentHost.ts';
import { hasStorage } from './standby.ts';

/**
 * Where other software runs its services, by the id of the service. A service stays where it works, and otherwise restarts on the first of its
 * servers that has its storage. The software is assumed to stop the old instance first.
 */
export function placeByOtherSoftware(context: SimulationContext): Map<string, Placement> {
  const { index, simulation } = context;
  const placements = new Map<string, Placement>();
  const hostsOf = (other: Service): readonly ElementId[] =>
    placements.get(other.id)?.startedOn ?? activeHosts(other, context);
  for (const service of servicesOf(context)) {
    const allowed = candidateServersOf(service).filter(
      (id) =>
        !simulation.failed.has(id) &&
        relationsOf(service, index).every(({ type, other }) =>
          type === 'after' ? hostsOf(other).length > 0 : hostsOf(other).includes(id) === (type === 'with'),
        ),
    );
    const current = placementOf(simulation, service.id).startedOn.filter((id) => allowed.includes(id));
    const working = [...current, ...allowed].filter(
      (id) => hasStorage(service, id, context) && !isSeparated(wiringOf(index, simulation), id, ANY_CLIENT),
    );
    const startedOn = isCloned(service, index) ? allowed : [...working, ...current].slice(0, 1);
    placements.set(service.id, { startedOn, promotedOn: [] });
  }
  return placements;
}

/** The servers of each service, as last logged. */
export type LoggedHosts = Readonly<Record<ElementId, readonly ElementId[]>>;

/** Logs the services that other software has started elsewhere, or cannot start. */
export function describeOtherFailovers(before: LoggedHosts, context: SimulationContext): Reaction {
  const { index, event } = context;
  const now = servicesOf(context).map((service) => ({ service, hostIds: activeHosts(service, context) }));
  const steps = now.flatMap(({ service, hostIds }): Reaction['steps'] => {
    const old = before[service.id] ?? [];
    const why = `Failover by ${otherSoftwareOf(service, index)?.name} is assumed, not configured.`;
    if (hostIds.length === 0 && old.length > 0) {
      const text = `${service.name} is stopped.`;
      return [{ elementIds: [service.id], text, why: 'None of its servers can run it.', mood: 'bad' }];
    }
    return hostIds
      .filter((id) => !old.includes(id))
      .map((id) => ({
        elementIds: [service.id, id],
        text: `${service.name} is started on ${formatName(index, id)}.`,
        why,
        mood: event === undefined ? 'neutral' : 'good',
      }));
  });
  return { facts: Object.fromEntries(now.map(({ service, hostIds }) => [service.id, hostIds])), steps };
}

function servicesOf({ index }: SimulationContext): readonly Service[] {
  return groupServices(index).unmanaged.flatMap(({ services }) => services);
}
