import type { HealthCheck } from '#bundle/runbook/deployment.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { isReactor } from '../../model/managers.ts';
import { startLists } from '../../model/startLists.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { FILESYSTEM_TIMER, mountsFilesystems, RETRY_TIMER } from '../config/recoveryUnits.ts';
import { faultyLinkWord, totalVotes } from './verifySteps.ts';

/** Checks the votes, the links, the nodes, the resources and their failures. */
export function healthChecks(plan: ClusterPlan, { index, simulation }: ViewContext): readonly HealthCheck[] {
  const { cluster, device, members, units, sbd } = plan;
  const scope = { hostIds: members.map(({ member }) => member.serverId), elementIds: [cluster.id] };
  const runs = (unit: string, hostIds = scope.hostIds): HealthCheck => ({
    ...scope,
    hostIds,
    subject: 'systemd',
    command: ['unit_health', 'degraded', unit],
  });
  if (isReactor(cluster))
    return [
      runs(
        'drbd-reactor',
        startLists(units).flatMap(({ serverIds }) => serverIds),
      ),
    ];
  const wanted = units
    .flatMap(({ resources }) => resources)
    .flatMap((resource) => {
      const id = plan.ids.primitiveOf(resource.id);
      const { startedOn, promotedOn } = placementOf(simulation, resource.id);
      const copies = new Set([...startedOn, ...promotedOn]).size;
      return id === undefined || copies === 0 ? [] : `${id}:${copies}:${promotedOn.length}`;
    });
  return [
    { ...scope, subject: 'Corosync', command: ['corosync_health', totalVotes(plan), faultyLinkWord(index)] },
    { ...scope, subject: 'Pacemaker', command: ['pacemaker_health', ...wanted] },
    ...(sbd && cluster.fencing !== 'off' ? [runs('sbd')] : []),
    runs(RETRY_TIMER),
    ...(mountsFilesystems(plan) ? [runs(FILESYSTEM_TIMER)] : []),
    ...(device ? [runs('corosync-qnetd', [device.serverId])] : []),
  ];
}
