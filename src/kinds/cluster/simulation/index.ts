import { isA } from '#core/model/element.ts';
import type { Placement } from '#core/model/simulationState.ts';
import type { Decision, SimulationBehavior, SimulationContext } from '#core/simulation/behavior.ts';
import { Cluster, FenceDevice } from '../model/elements.ts';
import { isReactor } from '../model/managers.ts';
import { decideByReactor } from './decideByReactor.ts';
import { decideCluster } from './decideCluster.ts';
import type { ClusterFacts } from './facts.ts';
import { networksTo } from './findFence.ts';
import { placeByOtherSoftware } from '#kinds/common/index.ts';

/** The simulation behavior of this kind, which places the resources of each cluster, and the services that other software fails over. */
export const simulation: SimulationBehavior = {
  decide,
  dependsOn: (element, shared) => (isA(FenceDevice, element) ? networksTo(element, shared).map(({ id }) => id) : []),
  joinFacts: (facts) => Object.fromEntries((facts as readonly ClusterFacts[]).flatMap(Object.entries)),
};

function decide(_facts: unknown, context: SimulationContext): Decision {
  const decisions = context.index.all(Cluster).map((cluster) => {
    const decideFor = isReactor(cluster) ? decideByReactor : decideCluster;
    return { cluster, decision: decideFor(cluster, context) };
  });
  const placements = placeByOtherSoftware(context);
  for (const { decision } of decisions) {
    for (const [id, placement] of decision.placements) {
      const other = placements.get(id);
      placements.set(id, other ? joinPlacements(other, placement) : placement);
    }
  }
  return {
    facts: Object.fromEntries(decisions.map(({ cluster, decision }) => [cluster.id, decision.state])),
    placements,
    fence: decisions.flatMap(({ decision }) => decision.fence),
    revoked: new Map(decisions.flatMap(({ decision }) => [...(decision.state.revoked ?? [])])),
    steps: decisions.flatMap(({ decision }) => decision.steps),
  };
}

/** Merges two placements of a resource that two clusters claim: it runs wherever either of them starts it. */
function joinPlacements(a: Placement, b: Placement): Placement {
  return {
    startedOn: [...new Set([...a.startedOn, ...b.startedOn])],
    promotedOn: [...new Set([...a.promotedOn, ...b.promotedOn])],
    apart: true,
  };
}
