import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';

/**
 * Detects another cluster on the same hosts, which deploying would destroy. That cluster is never stopped automatically: the administrator must
 * remove it or choose another host.
 */
export function conflictSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  const { cluster, name, units, fences } = plan;
  const common = { hostIds: clusterHosts(plan, index).map(({ id }) => id), elementIds: [cluster.id] };
  const generated = units.flatMap(({ resources }) => resources.flatMap(({ id }) => plan.ids.primitiveOf(id) ?? []));
  const ours = [...new Set([...generated, ...fences.map(({ id }) => id), ...plan.ids.imported])];
  return [
    {
      ...common,
      phase: 'preflight',
      stage: 'other-cluster',
      title: `Check that this host is in no cluster other than ${name}`,
      requires: `Remove the host from any cluster other than ${name}.`,
      done: 'is_ours /etc/corosync/corosync.conf',
      run: shellCommand('need_no_other_cluster', name, ...ours),
    },
    {
      ...common,
      phase: 'files',
      stage: 'stop-default-cluster',
      title: 'Stop the empty default cluster that the packages started',
      done: `runs_no_other_cluster ${name}`,
      run: 'stop_default_cluster',
      check: `runs_no_other_cluster ${name}`,
    },
  ];
}
