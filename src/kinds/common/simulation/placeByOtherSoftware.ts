import type { ElementId } from '#core/model/element.ts';
import { placementOf, type Placement } from '#core/model/simulationState.ts';
import { formatAllNames, formatName } from '#core/rules/formatNames.ts';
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
 * servers that has its storage. The software is assumed to stop the old instance first. If it has no fencing, each server that
 * hears no active one starts the service.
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
    const wiring = wiringOf(index, simulation);
    const working = [...current, ...allowed].filter(
      (id) => hasStorage(service, id, context) && !isSeparated(wiring, id, ANY_CLIENT),
    );
    const ranked = [...working, ...current];
    const masters = otherSoftwareOf(service, index)?.lacksFencing
      ? ranked.reduce<ElementId[]>(
          (some, id) => (some.every((other) => other !== id && isSeparated(wiring, id, other)) ? [...some, id] : some),
          [],
        )
      : ranked.slice(0, 1);
    const placement = isCloned(service, index)
      ? { startedOn: allowed }
      : { startedOn: masters, ...(masters.length > 1 && { apart: true }) };
    placements.set(service.id, { ...placement, promotedOn: [] });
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
    if (placementOf(context.simulation, service.id).apart && hostIds.some((id) => !old.includes(id))) {
      const text = `${service.name} runs on ${formatAllNames(index, hostIds)} at the same time (split brain).`;
      const cause = `These servers cannot hear each other, and ${otherSoftwareOf(service, index)?.name} has no fencing.`;
      return [{ elementIds: [service.id, ...hostIds], text, why: cause, mood: 'bad' }];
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
