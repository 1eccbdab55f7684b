import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';

const FILE = '/etc/corosync/corosync.conf';

/** The path of a copy of the corosync.conf that Corosync last loaded on this host. */
const USED = '"$STATE/$DESIGN/corosync.conf"';

/**
 * Applies a changed corosync.conf to a running cluster, without a restart where possible. All nodes have the file by now. config_version is not
 * written, because a version mismatch could only split the cluster mid-update (corosync.conf(5), config_version; corosync-cfgtool(8), -R).
 */
export function reloadSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  const { device, cluster, name } = plan;
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  return [
    {
      phase: 'cluster',
      stage: 'corosync-reload',
      title: `Reload Corosync if ${FILE} has changed`,
      hostIds,
      done: `cmp -s ${FILE} ${USED}`,
      run: `reload_corosync ${name}${device ? ' corosync-qdevice' : ''}`,
      check: `corosync-cfgtool -s >/dev/null`,
      elementIds: [cluster.id],
    },
    ...(device
      ? []
      : [
          {
            phase: 'cluster' as const,
            stage: 'stop-qdevice' as const,
            title: 'Disable corosync-qdevice (the design has no quorum device)',
            hostIds,
            done: '! systemctl is-enabled --quiet corosync-qdevice && ! systemctl is-active --quiet corosync-qdevice',
            run: 'systemctl disable --now corosync-qdevice',
            elementIds: [cluster.id],
          },
        ]),
  ];
}
