import { buildEdit } from '#core/edits/editBuilder.ts';
import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { byName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule, type Fix, type RuleContext } from '#core/rules/rule.ts';
import {
  candidateServersOf,
  Filesystem,
  FloatingAddress,
  Mount,
  rawStorageOf,
  Service,
  stackOf,
  storageUsersOf,
  subjectsOf,
} from '#kinds/common/index.ts';
import { joinCluster } from '../../edits/members.ts';
import { Cluster, FenceDevice, Member } from '../../model/elements.ts';
import { reservedDisks, usesReservations } from '../../model/fenceMethod.ts';

export const rule = defineRule({
  id: 'cluster/two-cluster-managers',
  title: 'Storage or service under two clusters',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Put all servers that can use it into one cluster, or give each cluster its own storage.',
  sources: [
    { title: 'Pacemaker Explained, Multi-Site Clusters and Tickets' },
    { title: 'mkfs.gfs2(8), -t' },
    { title: 'lvmlockd(8)' },
  ],
  isInvariant: true,
  appliesTo: 'all',
  check(element, context) {
    const { index } = context;
    // A shared element would have the whole design examined after each edit.
    if (index.all(Cluster).length < 2 || index.catalog.get(element.type)?.isShared) return [];
    const dispute = disputesOf(context).get(element.id);
    if (!dispute) return [];
    const { verb, clusterIds } = dispute;
    const clusters = byName(clusterIds.flatMap((id) => index.find(Cluster, id) ?? []));
    return [
      {
        message: `The clusters ${formatNames(clusters)} can each ${verb} ${element.name}, and neither can lock out or fence the nodes of the other.`,
        related: clusterIds,
        cause: `managers ${clusterIds.join(' ')}`,
        suggestions: clusters.map((cluster) => mergeInto(cluster, clusters, index)),
      },
    ];
  },
});

interface Dispute {
  readonly verb: string;
  readonly clusterIds: readonly ElementId[];
}

/** The elements that several clusters control. Of a stack of them, only the lowest is listed. */
const disputesOf = memoize((context: RuleContext): ReadonlyMap<ElementId, Dispute> => {
  const { index, managed, paths } = context;
  const disputes = new Map<ElementId, Dispute>();
  const examine = (id: ElementId, verb: string, serverIds: readonly ElementId[]): void => {
    const memberships = serverIds.map((serverId) => index.by(Member, 'serverId', serverId));
    // A server in two clusters has its own rule.
    const clusterIds = new Set(
      memberships.flatMap((own) => (own.length === 1 ? own : [])).map(({ clusterId }) => clusterId),
    );
    if (clusterIds.size > 1) disputes.set(id, { verb, clusterIds: [...clusterIds].sort() });
  };
  const isDisputed = (storageIds: readonly ElementId[]): boolean =>
    stackOf(storageIds, paths).some((one) => disputes.has(one.id) || disputes.has(index.parentOf(one)?.id ?? ''));
  for (const { form, elementIds } of managed) {
    const [id = ''] = elementIds;
    // A tiebreaker does not reach the volumes, and its cluster never promotes it.
    if (form.type === 'promotable')
      examine(
        id,
        'promote',
        index.children(id).flatMap((part) => paths.reaches(part.id)),
      );
  }
  for (const [id, serverIds] of [...writersByDevice(index)].filter(([device]) => !isDisputed([device])))
    examine(id, 'write to', serverIds);
  for (const mount of index.all(Mount))
    if (!isDisputed([mount.sourceId ?? ''])) examine(mount.id, 'mount', candidateServersOf(mount));
  for (const { element, storageIds, serverIds } of subjectsOf(paths)) {
    if (isA(Service, element) && !isDisputed(storageIds)) examine(element.id, 'run', serverIds);
  }
  return disputes;
});

/** The servers that can open each block device, or reserve it. */
function writersByDevice(index: DesignIndex): ReadonlyMap<ElementId, readonly ElementId[]> {
  const deviceIds = [
    ...index.all(Filesystem).map(({ backingId }) => backingId),
    ...index.all(Service).flatMap(rawStorageOf),
    ...index.all(FenceDevice).flatMap(reservedDisks),
  ];
  return new Map(
    [...new Set(deviceIds)].map((id) => {
      const reservers = index
        .by(FenceDevice, 'diskIds', id)
        .filter(usesReservations)
        .flatMap(({ targetIds }) => targetIds);
      return [id, [...storageUsersOf(index, id).flatMap(candidateServersOf), ...reservers]];
    }),
  );
}

function mergeInto(cluster: Cluster, clusters: readonly Cluster[], { catalog }: DesignIndex): Fix {
  const others = clusters.filter((other) => other !== cluster);
  return {
    label: `Merge ${formatNames(others)} into ${cluster.name}`,
    edit: buildEdit(catalog, (builder) => {
      for (const { id } of others) {
        for (const { serverId } of builder.index.by(Member, 'clusterId', id))
          joinCluster(builder, cluster.id, serverId);
        for (const address of builder.index.by(FloatingAddress, 'clusterId', id))
          builder.patch(address, { clusterId: cluster.id });
        builder.remove([id]);
      }
    }),
  };
}
