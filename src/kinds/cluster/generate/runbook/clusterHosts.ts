import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { shellCommand } from '#formats/shell.ts';
import { inServerOrder } from '#kinds/common/index.ts';
import type { ClusterPlan } from '../config/planCluster.ts';

/** A cluster node in the runbook. */
export interface ClusterHost {
  readonly id: ElementId;
  readonly host: string;
}

/** The nodes, in the order in which a script is run on them. */
export function clusterHosts({ members }: ClusterPlan, index: DesignIndex): readonly ClusterHost[] {
  return inServerOrder(
    members.map(({ member }) => member.serverId),
    index,
  ).flatMap((id) => {
    const member = members.find(({ member: { serverId } }) => serverId === id);
    return member ? [{ id, host: member.host }] : [];
  });
}

/** Waits for all nodes to join the cluster, and exits the script on timeout. */
export function awaitMembersCommand(hosts: readonly ClusterHost[], seconds: number): string {
  return shellCommand('await_nodes', seconds, ...hosts.map(({ host }) => host));
}

/** The name of a cluster's secret or file. It includes the cluster name if there are several clusters. */
export function clusterScopedName(name: string, plan: ClusterPlan, folder: string): string {
  return folder === 'cluster' ? name : `${name}_${plan.name.replace(/[^A-Za-z0-9]/g, '_')}`;
}
