import { placementOf } from '#core/model/simulationState.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import type { ClusterHost } from './clusterHosts.ts';
import { moveOf } from './placementCheckLines.ts';

/**
 * Shell code to run before and after the cluster leaves maintenance mode. Pacemaker promotes the node that reports its promotion score
 * first, and stickiness keeps it there, but the initial data is on the preferred node. So a resource that was not promoted before is moved
 * there.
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
  return {
    before: clones.map(({ id }) => `note_if_unpromoted ${id}`),
    after: clones.map(({ id, home, unit }) => `promote_on ${id} ${quoteShell(home)} ${moveOf(unit, plan)}`),
  };
}
