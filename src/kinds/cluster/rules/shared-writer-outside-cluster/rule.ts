import { buildEdit } from '#core/edits/editBuilder.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { titlesOf } from '#core/resources/titlesOf.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type Fix } from '#core/rules/rule.ts';
import { noClusterCause, Server } from '#kinds/common/index.ts';
import { addCluster, clusterOf, joinCluster } from '../../edits/members.ts';
import { Member } from '../../model/elements.ts';
import { isReactor } from '../../model/managers.ts';
import { isFilesystem } from '../../simulation/describePlacement.ts';
import { isActiveOnSeveral, servesSharedStorage } from '../../model/sharedWriters.ts';
import { managedOn } from '../managedOn.ts';

export const rule = defineRule({
  id: 'cluster/shared-writer-outside-cluster',
  title: 'Concurrent writers without a cluster',
  severity: 'error',
  remedy: 'Add all servers that write to the device to the same cluster.',
  sources: [{ title: 'gfs2(5)' }, { title: 'dlm_controld(8)' }, { title: "DRBD user's guide, using GFS with DRBD" }],
  appliesTo: [Server],
  // The fix may add a cluster, whose name and addresses must be unique in the whole design.
  scope: 'design',
  originFields: ['drbd-replica.role'],
  check(server, context) {
    const { index } = context;
    if (index.by(Member, 'serverId', server.id).length > 0) return [];
    // Read only now, because `managed` is computed for the whole design on first use.
    const shared = managedOn(server.id, context.managed).filter(isActiveOnSeveral);
    if (!shared.some(servesSharedStorage)) return [];
    const stores = shared.filter((resource) => resource.form.type === 'promotable' || isFilesystem(resource));
    const titles = [...new Set(titlesOf(stores.length > 0 ? stores : shared))].sort();
    const writers = index.all(Server).filter(({ id }) => shared.some(({ serverIds }) => serverIds.includes(id)));
    const fix = joinWriters(writers, index);
    return [
      {
        message: `${server.name} writes to shared storage (${titles.slice(0, 3).join(', ')}) but is not in a cluster that can fence it.`,
        cause: noClusterCause(writers.map(({ id }) => id)),
        fix,
        suggestions: fix ? [] : offerClusters(server, writers, index),
      },
    ];
  },
});

/** Adds all writers to the cluster that already contains some of them, or to a new cluster. */
function joinWriters(writers: readonly Server[], index: DesignIndex): Fix | undefined {
  const [cluster, other] = new Set(writers.flatMap(({ id }) => clusterOf(index, id) ?? []));
  if (other || (cluster && isReactor(cluster))) return undefined;
  const outside = writers.filter(({ id }) => !clusterOf(index, id));
  return {
    label: cluster ? `Add ${formatNames(outside)} to ${cluster.name}` : `Create a cluster of ${formatNames(outside)}`,
    edit: buildEdit(index.catalog, (builder) => {
      const joining = outside.filter(({ id }) => builder.index.get(id) && !clusterOf(builder.index, id));
      if (joining.length === 0) return;
      const { id: clusterId } =
        cluster ??
        addCluster(
          builder,
          joining.map(({ id }) => id),
        );
      for (const { id } of joining) joinCluster(builder, clusterId, id);
    }),
  };
}

/** If the other writers are in several clusters, the user chooses one. */
function offerClusters(server: Server, writers: readonly Server[], index: DesignIndex): readonly Fix[] {
  return [...new Set(writers.flatMap(({ id }) => clusterOf(index, id) ?? []))].map((cluster) => ({
    label: `Add ${server.name} to ${cluster.name}`,
    edit: buildEdit(index.catalog, (builder) => joinCluster(builder, cluster.id, server.id)),
  }));
}
