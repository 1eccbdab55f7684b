import type { ElementId } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Unit } from '../../model/units.ts';
import { neverPromoted } from '../config/constraints.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import type { ClusterHost } from './clusterHosts.ts';
import { heldServices } from './heldServices.ts';

/** Shell code that exits the script unless each resource runs on allowed nodes. */
export function placementCheckLines(
  plan: ClusterPlan,
  resources: readonly ManagedResource[],
  hosts: readonly ClusterHost[],
  context: ViewContext,
): readonly string[] {
  const held = new Set(heldServices(plan, context).map(({ id }) => id));
  const namesOf = (ids: readonly ElementId[]): string =>
    quoteShell(hosts.flatMap(({ id, host }) => (ids.includes(id) ? [host] : [])).join(' '));
  const { units } = plan;
  return units.flatMap((unit) =>
    unit.resources
      .filter((resource) => resources.includes(resource))
      .flatMap(({ id: managedId, form }) => {
        const id = plan.ids.primitiveOf(managedId);
        if (id === undefined) return [];
        const { startedOn, promotedOn } = placementOf(context.simulation, managedId);
        const call = (role: string, homes: readonly ElementId[], allowed: readonly ElementId[]): string =>
          ['placed', id, role, namesOf(homes), namesOf(allowed), quoteShell(moveOf(unit, plan))]
            .concat(held.has(id) ? 'held' : [])
            .join(' ');
        const banned = neverPromoted(unit, context.index, context.simulation);
        const promotable = unit.serverIds.filter((serverId) => !banned.includes(serverId));
        return [
          call('runs', [...startedOn, ...promotedOn], unit.serverIds),
          ...(form.type === 'promotable' ? [call("'is promoted'", promotedOn, promotable)] : []),
        ];
      }),
  );
}

/** The crm_resource(8) arguments that move a resource with its dependents. If a group depends on a clone, the group is moved. */
export function moveOf(unit: Unit, plan: ClusterPlan): string {
  const { units, ids } = plan;
  const isSingle = ({ type }: Unit): boolean => type === 'group' || type === 'primitive';
  const leader = isSingle(unit)
    ? units.find((other) => isSingle(other) && unit.needs.some(({ unitId }) => unitId === other.id))
    : units.find((other) => isSingle(other) && other.needs.some(({ unitId }) => unitId === unit.id));
  if (leader) return moveOf(leader, plan);
  return `${ids.outermostOf(unit)} ${isSingle(unit) ? '--move' : '--move --promoted'}`;
}
