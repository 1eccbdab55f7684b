import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { PHASES } from '#bundle/runbook/phases.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { usesLocks } from '../config/dlmFiles.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';

/**
 * Makes sure that DLM can ask Pacemaker to fence. No package owns the link, and it points to the soname, so an update keeps it
 * working. The host decides whether it is needed, because any system may have built DLM against Pacemaker 3.0.0.
 */
export function dlmFencingSteps(plan: ClusterPlan, index: DesignIndex): readonly RunbookStep[] {
  if (!usesLocks(plan)) return [];
  const hostIds = clusterHosts(plan, index).map(({ id }) => id);
  const common = { stage: 'dlm-fencing', hostIds, elementIds: [plan.cluster.id] } as const;
  return [
    {
      ...common,
      phase: 'files',
      title: 'Let DLM load the fencing library of Pacemaker',
      run: `link_dlm_library\nneed_dlm_library 'Install DLM and Pacemaker packages that were built for each other'`,
    },
    {
      ...common,
      phase: 'verify',
      title: 'Check that DLM can fence',
      run: `need_dlm_library 'Run ${PHASES.files.file} again'
settings=$(dlm_tool dump_config) || fail 'dlm_controld is not running. Check crm_mon -1'
! grep '^enable_fencing=0' <<<"$settings" ||
  fail 'DLM would continue before a lost node is fenced. Remove enable_fencing=0 from /etc/dlm/dlm.conf and from the arguments of dlm_controld'`,
    },
  ];
}
