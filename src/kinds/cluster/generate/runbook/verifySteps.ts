import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';
import { answerSteps } from './fenceSteps.ts';
import { placementCheckLines } from './placementCheckLines.ts';
import { TARGET_SYSTEMS } from '#kinds/common/index.ts';

/** The votes of all nodes and of the quorum device. */
export function totalVotes({ members, device }: ClusterPlan): number {
  const own = members.reduce((sum, { member }) => sum + member.votes, 0);
  return own + (device ? (device.algorithm === 'ffsplit' ? 1 : members.length - 1) : 0);
}

/** How corosync-cfgtool(8) of the target system reports a faulty link. */
export function faultyLinkWord({ design }: DesignIndex): string {
  return TARGET_SYSTEMS[design.targetOs].corosync === 3 ? 'disconnected' : 'FAULTY';
}

/** Checks that must pass on every node of a healthy cluster, including after a failover. */
export function verifySteps(plan: ClusterPlan, context: ViewContext): readonly RunbookStep[] {
  const { cluster, members, device, units } = plan;
  const hosts = clusterHosts(plan, context.index);
  const votes = totalVotes(plan);
  const daemons = `corosync pacemaker${device ? ' corosync-qdevice' : ''}`;
  const common = { phase: 'verify' as const, hostIds: hosts.map(({ id }) => id) };
  const resources = units.flatMap((unit) => unit.resources);
  return [
    {
      ...common,
      stage: 'quorum' as const,
      title: `Check that ${plan.name} has quorum with all ${votes} votes`,
      run: shellCommand('need_quorum', plan.name, votes, daemons, ...hosts.map(({ host }) => host)),
      elementIds: [cluster.id, ...members.map(({ member }) => member.id), ...(device ? [device.id] : [])],
    },
    {
      ...common,
      stage: 'corosync-links' as const,
      title: 'Check that all Corosync links are connected',
      run: `need_corosync_links ${faultyLinkWord(context.index)}`,
      elementIds: [cluster.id, ...cluster.ringNetworkIds],
    },
    ...answerSteps('verify', plan, hosts),
    {
      ...common,
      stage: 'cluster-idle' as const,
      title: 'Check that the cluster is idle, with no failures or pending fencing',
      run: 'need_idle_cluster',
      elementIds: [cluster.id],
    },
    ...(resources.length === 0
      ? []
      : [
          {
            ...common,
            stage: 'resources-running' as const,
            title: 'Check that all cluster resources are running',
            run: ['crm_resource --list || true', ...placementCheckLines(plan, resources, hosts, context)].join('\n'),
            elementIds: resources.flatMap(({ elementIds }) => elementIds),
          },
        ]),
  ];
}
