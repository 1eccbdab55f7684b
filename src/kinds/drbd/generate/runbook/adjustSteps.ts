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
  return {
    phase: 'storage',
    stage: 'drbd-adjust',
    title: `Apply configuration changes to ${name}`,
    hostIds: [replica.serverId],
    done: shellCommand('drbd_is_adjusted', name, ...nodeId),
    run: shellCommand(
      'drbd_adjust_safely',
      name,
      resource.generation,
      nodeId[0] ?? '-',
      ...stepBackFirst(plan, own, context),
    ),
    elementIds: [resource.id, replica.id],
  };
}

/** How one of two primaries leaves service and returns. A disconnect is rejected or makes them fence each other (drbd.conf(5), fencing). */
function stepBackFirst(
  { name }: ResourcePlan,
  { host, replica }: ReplicaPlan,
  context: ViewContext,
): readonly [string, string] {
  const manager = managerOn(replica.serverId, context.managers);
  const out = outOfService(host, name, manager);
  const settle = manager?.decidesBy === 'votes' ? ', then run crm_resource --wait' : '';
  return out
    ? [`Run ${out.leave}${settle}`, `run ${out.back} and wait until its disk is UpToDate`]
    : [
        `Stop everything that uses ${name}, unmount it, and run drbdadm secondary ${name}`,
        `wait until its disk is UpToDate again, then run drbdadm primary ${name} and start its services`,
      ];
}
