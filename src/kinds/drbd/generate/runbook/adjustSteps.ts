import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ReplicaPlan, ResourcePlan } from '../config/planResource.ts';
import { outOfService } from './outOfService.ts';

/** Applies a changed design to a running resource. */
export function adjustSteps(plan: ResourcePlan, context: ViewContext): readonly RunbookStep[] {
  return plan.replicas.map((replica) => adjustStep(plan, replica, context));
}

function adjustStep(plan: ResourcePlan, own: ReplicaPlan, context: ViewContext): RunbookStep {
  const { name, resource } = plan;
  const { replica } = own;
  const nodeId = resource.generation === '9' ? [replica.nodeId] : [];
  const advice = resource.mode === 'dual-primary' ? [stepBackFirst(plan, own, context)] : [];
  return {
    phase: 'storage',
    stage: 'drbd-adjust',
    title: `Apply configuration changes to ${name}`,
    hostIds: [replica.serverId],
    done: shellCommand('drbd_is_adjusted', name, ...nodeId),
    run: shellCommand('drbd_adjust_safely', name, resource.generation, nodeId[0] ?? '-', ...advice),
    elementIds: [resource.id, replica.id],
  };
}

/**
 * Instructions for dual-primary, where a disconnect is rejected or makes the nodes fence each other (drbd.conf(5), fencing). The host stays out of
 * service until its peers have the same options, because it cannot reconnect earlier.
 */
function stepBackFirst({ name }: ResourcePlan, { host, replica }: ReplicaPlan, context: ViewContext): string {
  const manager = managerOn(replica.serverId, context.managers);
  const out = outOfService(host, name, manager);
  const leave = out
    ? `Run ${out.leave}`
    : `Stop everything that uses ${name}, unmount it, and run drbdadm secondary ${name}`;
  const settle = manager?.decidesBy === 'votes' ? ', then run crm_resource --wait' : '';
  const back = out ? `run ${out.back} and wait until` : `wait until`;
  const start = out ? ' before you continue' : `, then run drbdadm primary ${name} and start the services that use it`;
  return `Take ${host} out of service first: 1. ${leave}${settle}. 2. While ${host} is out of service, run this script again on ${host}, then on the other hosts of ${name}. 3. Only then, because ${host} has missed the writes made in the meantime, ${back} its disk is UpToDate again${start}`;
}
