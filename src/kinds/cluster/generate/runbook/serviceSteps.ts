import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { SAME_SETTINGS } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts, type ClusterHost } from './clusterHosts.ts';
import { heldServices, type HeldService } from './heldServices.ts';
import { placementCheckLines } from './placementCheckLines.ts';

/**
 * Starts the services that were kept stopped. Runs on the last eligible node, after every node has reported that the data is on the storage with
 * the same owner ID.
 */
export function serviceSteps(plan: ClusterPlan, context: ViewContext): readonly RunbookStep[] {
  const held = heldServices(plan, context);
  const taking = clusterHosts(plan, context.index).filter(({ id }) => held.some(({ hostIds }) => hostIds.includes(id)));
  const last = taking.slice(-1).map(({ id }) => id);
  const resources = plan.units
    .flatMap((unit) => unit.resources)
    .filter(({ id }) => held.some((own) => own.managedId === id));
  const places = placementCheckLines(plan, resources, taking, context);
  if (held.length === 0) return [];
  const services = held.filter(({ isMount }) => !isMount);
  const ids = held.map(({ id }) => id).join(' ');
  const elementIds = services.map(({ service }) => service.id);
  return [
    ...services.map(({ id, service, owner, hostIds }): RunbookStep => ({
      phase: 'clients',
      stage: 'service-ready',
      title: `Record in the cluster that the data of ${id} is available on this node`,
      hostIds,
      run: `report_owner ${id} ${owner}`,
      elementIds: [service.id],
    })),
    {
      phase: 'clients',
      stage: 'release-services',
      title: 'Allow the cluster to start the services',
      hostIds: last,
      wants: SAME_SETTINGS,
      done: `! is_held ${ids}`,
      run: [...services.map((own) => ownerLine(own, taking)), `release ${ids}`, 'settle'].join('\n'),
      elementIds,
    },
    {
      phase: 'clients',
      stage: 'services-running',
      title: 'Check that the services are running',
      hostIds: last,
      run: ['settle', 'crm_mon -1', ...places].join('\n'),
      elementIds,
    },
  ];
}

function ownerLine({ id, owner, hostIds }: HeldService, taking: readonly ClusterHost[]): string {
  const hosts = taking.flatMap((host) => (hostIds.includes(host.id) ? [host.host] : []));
  return ['need_same_owner', id, owner, ...hosts].join(' ');
}
