import { PHASES } from '#bundle/runbook/phases.ts';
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

/**
 * Shell function `placed ID ROLE HOMES ALLOWED MOVE WAITS`: checks that a resource runs, or is promoted, on the designed number of nodes and only
 * on allowed nodes. After a failover it warns once for all resources that moved together. crm_resource(8) prints one node per line.
 */
const PLACED = `told=''
placed() {
  local id=$1 role=$2 homes=$3 allowed=$4 move=$5 found member here='' away='' missing=''
  found=$(crm_resource --resource "$id" --locate 2>/dev/null | sed -n 's/.* is running on: //p') || found=''
  [ "$role" = runs ] || found=$(grep -E ' (Promoted|Master) *$' <<<"$found") || found=''
  while read -r member _; do
    [ -n "$member" ] || continue
    case " $allowed " in
      *" $member "*) here+=" $member" ;;
      *) fail "$id $role on $member, which the design does not allow. Check crm_mon -1 -rf and any manually added constraints" ;;
    esac
    case " $homes " in *" $member "*) ;; *) away+=" $member" ;; esac
  done <<<"$found"
  for member in $homes; do
    case "$here " in *" $member "*) ;; *) missing+=" $member" ;; esac
  done
  if [ -z "$here" ] && crm_resource --resource "$id" --meta --get-parameter target-role 2>/dev/null | grep -x Stopped >/dev/null; then
    fail "$id has target-role=Stopped. $6"
  fi
  [ -n "$here" ] || fail "$id $role on no node. Check crm_mon -1 -rf and journalctl -u pacemaker"
  [ "$(wc -w <<<"$here")" -ge "$(wc -w <<<"$homes")" ] ||
    fail "$id $role on$here but not on$missing. Check crm_mon -1 -rf and journalctl -u pacemaker"
  case "$told" in *"<$move>"*) return 0 ;; esac
  [ -z "$away" ] || [ -z "$missing" ] || {
    told+="<$move>"
    missing=\${missing# }
    caution "$id $role on$away, but the design places it on $missing. To move it back, run crm_resource --resource $move --node \${missing%% *}, wait for the move, then run crm_resource --resource \${move%% *} --clear"
  }
}`;

/** Shell code that exits the script unless each resource runs on allowed nodes. */
export function placementCheckLines(
  plan: ClusterPlan,
  resources: readonly ManagedResource[],
  hosts: readonly ClusterHost[],
  context: ViewContext,
): readonly string[] {
  const held = new Set(heldServices(plan, context).map(({ id }) => id));
  const waits = (id: string): string =>
    held.has(id)
      ? `It stays stopped until ${PHASES.clients.file} has run on all nodes and found its data on each of them`
      : `Find out why it was stopped, then run crm_resource --resource ${id} --meta --delete-parameter target-role`;
  const namesOf = (ids: readonly ElementId[]): string =>
    quoteShell(hosts.flatMap(({ id, host }) => (ids.includes(id) ? [host] : [])).join(' '));
  const { units } = plan;
  const calls = units.flatMap((unit) =>
    unit.resources
      .filter((resource) => resources.includes(resource))
      .flatMap(({ id: managedId, form }) => {
        const id = plan.ids.primitiveOf(managedId);
        if (id === undefined) return [];
        const { startedOn, promotedOn } = placementOf(context.simulation, managedId);
        const call = (role: string, homes: readonly ElementId[], allowed: readonly ElementId[]): string =>
          ['placed', id, role, namesOf(homes), namesOf(allowed), quoteShell(moveOf(unit, plan))]
            .concat(quoteShell(waits(id)))
            .join(' ');
        const banned = neverPromoted(unit, context.index, context.simulation);
        const promotable = unit.serverIds.filter((serverId) => !banned.includes(serverId));
        return [
          call('runs', [...startedOn, ...promotedOn], unit.serverIds),
          ...(form.type === 'promotable' ? [call("'is promoted'", promotedOn, promotable)] : []),
        ];
      }),
  );
  return calls.length === 0 ? [] : [PLACED, ...calls];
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
