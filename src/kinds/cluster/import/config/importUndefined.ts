import { FenceDevice } from '../../index.ts';
import type { ClusterScope } from './clusterScope.ts';

/**
 * Adds the resources that a status shows as running and that no file defines. Each becomes a statement without content, which blocks a
 * bundle, and a fence device also becomes an element with unknown values.
 */
export function importUndefined(scope: ClusterScope): ClusterScope {
  const { draft, documents, cluster, servers, config } = scope;
  const { status, resources, others } = config;
  if (!status?.isSummary) return scope;
  // A CIB has all resources, and a later command may have deleted one.
  const isOutdated =
    documents('cib').some(({ content }) => resources[0] && content.resources[0] === resources[0]) ||
    documents('pcs-commands', 'crm-commands').some(({ at }) => at.file === status.at.file && at.line > status.at.line);
  if (isOutdated) return scope;
  const defined = new Set([...resources, ...others].map(({ id }) => id));
  const running = status.running.filter(({ id, isOrphan }) => !defined.has(id) && !isOrphan);
  const missing = [...new Map(running.map((one) => [one.id, one])).values()];
  for (const { id, at, isFence } of missing) {
    const effect = isFence ? 'it was assumed to fence all nodes' : 'the constraints were not checked';
    draft.report(at, `${id} runs, but no given file defines it, so ${effect}. Add the output of cibadmin --query.`);
    if (!isFence) continue;
    const fields = {
      clusterId: cluster.id,
      targetIds: servers.map((one) => one.id),
      agent: 'other' as const,
      ip: '',
      delay: 0,
    };
    draft.markAssumed(
      draft.add(FenceDevice, { name: id, at }, fields, ['targetIds', 'agent', 'agentName', 'ip', 'delay']),
    );
  }
  const statements = missing.map(({ id, at }) => ({
    id,
    at,
    kind: 'resource',
    section: 'resources',
    resourceIds: [id],
  }));
  return {
    ...scope,
    config: { ...config, others: [...others, ...statements] },
    isExcerpt: missing.some(({ isFence }) => !isFence),
  };
}
