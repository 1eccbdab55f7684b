import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../model/storage/dataMount.ts';
import type { Mount, Service } from '../model/elements/index.ts';

/** The managed resources and their current placements. */
export type PlacementContext = Pick<ViewContext, 'managed' | 'simulation'>;

/** The server that runs a mount or service now: where the cluster manager started it, or else its preferred server. */
export function currentHost(
  element: Mount | Service,
  running: PlacementContext,
): { readonly serverId: ElementId; readonly runs: boolean } {
  const [here] = activeHosts(element, running);
  return { serverId: here ?? element.serverId, runs: here !== undefined };
}

/** All servers on which a mount or service is active: several for a clone, or in a split brain. */
export function activeHosts(element: Mount | Service, running: PlacementContext): readonly ElementId[] {
  if (running.simulation.effects['prevents-start'].has(element.id)) return [];
  const started = startedOn(element.id, running);
  const remote =
    started?.length === 0
      ? placementOf(running.simulation, managerOf(element.id, running.managed)?.id ?? '').takenOverBy
      : undefined;
  if (remote !== undefined) return [remote];
  if (!started && 'failoverBy' in element && element.failoverBy !== undefined) return [];
  if (!started) return running.simulation.failed.has(element.serverId) ? [] : [element.serverId];
  return candidateServersOf(element).filter((id) => started.includes(id));
}

/** The servers on which the cluster manager runs an element. Undefined if the element is unmanaged. */
export function startedOn(
  elementId: ElementId,
  { managed, simulation }: PlacementContext,
): readonly ElementId[] | undefined {
  const resource = managerOf(elementId, managed);
  // Other software, or an imported cluster, can also manage elements that would otherwise be started at boot.
  return resource ? placementOf(simulation, resource.id).startedOn : simulation.placements.get(elementId)?.startedOn;
}

type Managed = PlacementContext['managed'];
const byElementIn = memoize(
  (managed: Managed) => new Map(managed.flatMap((one) => one.elementIds.map((id) => [id, one] as const)).toReversed()),
);

/** The first managed resource of the element. It is cached, because each simulated failure looks up every service. */
function managerOf(id: ElementId, managed: Managed): Managed[number] | undefined {
  return byElementIn(managed).get(id);
}
