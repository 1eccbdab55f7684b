import type { ElementId } from '../../../core/model/element.ts';
import { placementOf } from '../../../core/model/simulationState.ts';
import type { ViewContext } from '../../contract/kind.ts';
import type { Mount, Service } from '../model/elements/index.ts';

/** Who runs where. */
export type Running = Pick<ViewContext, 'managed' | 'simulation'>;

/** Where a mount or service is now: where the cluster manager started it, else at home. */
export function currentHost(
  element: Mount | Service,
  { managed, simulation }: Running,
): { readonly serverId: ElementId; readonly runs: boolean } {
  const resource = managerOf(element.id, managed);
  if (!resource) return { serverId: element.serverId, runs: !simulation.failed.has(element.serverId) };
  const { startedOn } = placementOf(simulation, resource.id);
  const here = [element.serverId, ...element.standbyIds].find((id) => startedOn.includes(id));
  return { serverId: here ?? element.serverId, runs: here !== undefined };
}

type Managed = Running['managed'];
const known = new WeakMap<Managed, ReadonlyMap<ElementId, Managed[number]>>();

/** The first managed resource that stands for the element. Each simulated failure asks for every service. */
function managerOf(id: ElementId, managed: Managed): Managed[number] | undefined {
  let byElement = known.get(managed);
  if (!byElement) {
    const pairs = managed.flatMap((one) => one.elementIds.map((elementId) => [elementId, one] as const));
    known.set(managed, (byElement = new Map(pairs.toReversed())));
  }
  return byElement.get(id);
}
