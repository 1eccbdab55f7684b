import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import { PHASES } from '#bundle/runbook/phases.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { usesLocks } from '../config/dlmFiles.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import { clusterHosts } from './clusterHosts.ts';

/** The headers of Pacemaker 3.0.0 still name the library of 2.x. Both have the two functions that DLM calls, with the same arguments. */
const OLD_LIBRARY = 'libstonithd.so.26';
const NEW_LIBRARY = 'libstonithd.so.56';

/**
 * Shell that sets `wanted` to the library that dlm_stonith opens when it has to fence. Running the helper would fence a node,
 * so `path_of` only asks the dynamic loader (ld.so(8), LD_PRELOAD).
 */
const INSPECT = String.raw`helper=$(command -v dlm_stonith) ||
  fail 'DLM cannot fence, because dlm_stonith is not installed. Install a DLM package that was built with Pacemaker support'
wanted=$(grep -aoE 'libstonithd\.so\.[0-9]+' "$helper" | sort -u) || wanted=
path_of() { { LD_PRELOAD=$1 ldd "$helper" 2>/dev/null || true; } | awk -v name="$1" '$1 == name && $3 ~ /^\// { print $3 }'; }`;

const requireLibrary = (
  remedy: string,
): string => `[ -z "$wanted" ] || grep -qs stonith_api_kick "$(path_of "$wanted")" ||
  fail "DLM cannot fence, because $helper cannot load $wanted. Shared storage would hang after the loss of a node. ${remedy}"`;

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
      run: `${INSPECT}
installed=$(path_of ${NEW_LIBRARY})
if [ "$wanted" = ${OLD_LIBRARY} ] && [ -z "$(path_of "$wanted")" ] && [ -n "$installed" ]; then
  link=$(dirname "$installed")/$wanted
  ln -sfn ${NEW_LIBRARY} "$link"
  remember "$link"
  say "  $link"
fi
${requireLibrary('Install DLM and Pacemaker packages that were built for each other')}`,
    },
    {
      ...common,
      phase: 'verify',
      title: 'Check that DLM can fence',
      run: `${INSPECT}
${requireLibrary(`Run ${PHASES.files.file} again`)}
settings=$(dlm_tool dump_config) || fail 'dlm_controld is not running. Check crm_mon -1'
! grep '^enable_fencing=0' <<<"$settings" ||
  fail 'DLM would continue before a lost node is fenced. Remove enable_fencing=0 from /etc/dlm/dlm.conf and from the arguments of dlm_controld'`,
    },
  ];
}
