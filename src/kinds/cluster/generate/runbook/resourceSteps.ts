import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { PHASES } from '#bundle/runbook/phases.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { awaitMembersCommand, clusterHosts } from './clusterHosts.ts';
import { fenceTests, requireFenceTestLine } from './fenceTests.ts';
import { firstPromotions } from './firstPromotions.ts';
import { heldServices } from './heldServices.ts';
import { heldUnits } from './heldUnits.ts';
import { placementCheckLines } from './placementCheckLines.ts';

/** Runbook steps that end maintenance mode and check that resources run on allowed nodes, except services that are still kept stopped. */
export function resourceSteps(plan: ClusterPlan, context: ViewContext): readonly RunbookStep[] {
  const { index } = context;
  const hosts = clusterHosts(plan, index);
  const held = heldUnits(plan);
  const ids = hosts.map(({ id }) => id);
  const common = { phase: 'resources' as const, hostIds: ids.slice(0, 1) };
  // With shared volume groups, use the last node: by then all other nodes have joined the groups that the first node created.
  const atTheEnd = { ...common, hostIds: held.length > 0 ? ids.slice(-1) : ids.slice(0, 1) };
  const services = heldServices(plan, context);
  const resources = plan.units
    .flatMap((unit) => unit.resources)
    .filter(({ id }) => !services.some((service) => service.managedId === id));
  const places = placementCheckLines(plan, resources, hosts, context);
  const elementIds = [plan.cluster.id];
  const proofs = fenceTests(plan, index).map(({ target, by }) =>
    requireFenceTestLine(
      plan,
      target.host,
      `run ${PHASES.fencing.file} on ${by.host} first: fencing of ${target.host} has not been tested`,
    ),
  );
  const promotions = firstPromotions(plan, hosts, context);
  return [
    {
      ...common,
      stage: 'end-maintenance' as const,
      title: 'Disable maintenance mode so that the cluster starts its resources',
      done: 'is_out_of_maintenance',
      run: [
        awaitMembersCommand(hosts, 300),
        ...proofs,
        ...promotions.before,
        'crm_attribute --type crm_config --name maintenance-mode --delete',
        'settle',
        ...promotions.after,
      ].join('\n'),
      elementIds,
    },
    ...held.map(({ id, cloneId }) => ({
      ...atTheEnd,
      stage: 'cluster-volume-group' as const,
      title: `Allow the cluster to activate the volume group of ${id}`,
      done: `! is_held ${cloneId}`,
      run: `crm_resource --resource ${cloneId} --meta --delete-parameter target-role`,
      elementIds,
    })),
    {
      ...atTheEnd,
      stage: 'resources-running' as const,
      title: 'Check that the resources are running',
      run: ['settle', 'crm_mon -1', ...places].join('\n'),
      elementIds: [...elementIds, ...new Set(resources.flatMap((resource) => resource.elementIds))],
    },
  ];
}
