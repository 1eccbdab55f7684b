import { placementOf } from '#core/model/simulationState.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import type { ClusterHost } from './clusterHosts.ts';
import { moveOf } from './placementCheckLines.ts';

/** Covers the monitor interval, after which an agent reports its promotion score, and the move itself. */
const MOVE_SECONDS = 300;

const FUNCTIONS = `promoted_on() {
  { crm_resource --resource "$1" --locate 2>/dev/null || true; } | sed -nE 's/.* is running on: ([^ ]+) (Promoted|Master) *$/\\1/p'
}
promote_on() {
  local id=$1 node=$2 moved=$3 found status=0
  found=$(promoted_on "$id")
  [[ "$unpromoted " == *" $id "* && -n $found && $found != "$node" ]] || return 0
  say "  $id was promoted on $found, which was ready first. Moving it to $node"
  crm_resource --quiet --resource "$moved" "\${@:4}" --node "$node"
  wait_for ${MOVE_SECONDS} "crm_resource --resource $id --locate | grep -E ' on: $node (Promoted|Master)'" "$id to be promoted on $node" || status=$?
  [ "$status" -ne 0 ] || (settle) || status=$?
  crm_resource --quiet --resource "$moved" --clear --node "$node"
  [ "$status" -eq 0 ] || fail "$id has not moved to $node. Check crm_mon -1 -rf"
}
unpromoted=''`;

/**
 * Shell code to run before and after the cluster leaves maintenance mode. Pacemaker promotes the node that reports its promotion score
 * first, and stickiness keeps it there, but the initial data is on the preferred node. So a resource that was not promoted before is moved
 * there. The second part needs the function `settle`.
 */
export function firstPromotions(
  plan: ClusterPlan,
  hosts: readonly ClusterHost[],
  { simulation }: ViewContext,
): { readonly before: readonly string[]; readonly after: readonly string[] } {
  const clones = plan.units.flatMap((unit) =>
    unit.resources.flatMap(({ id: managedId }) => {
      const id = plan.ids.primitiveOf(managedId);
      const [home, ...others] = hosts.filter((host) => placementOf(simulation, managedId).promotedOn.includes(host.id));
      return id === undefined || home === undefined || others.length > 0 ? [] : [{ id, home: home.host, unit }];
    }),
  );
  if (clones.length === 0) return { before: [], after: [] };
  return {
    before: [FUNCTIONS, ...clones.map(({ id }) => `[ -n "$(promoted_on ${id})" ] || unpromoted+=' ${id}'`)],
    after: clones.map(({ id, home, unit }) => `promote_on ${id} ${quoteShell(home)} ${moveOf(unit, plan)}`),
  };
}
