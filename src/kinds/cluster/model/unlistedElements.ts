import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { unlisted, type Unlisted } from '#core/model/unlisted.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Address, Network, Server } from '#kinds/common/index.ts';
import { BLANK_CLUSTER } from './blankCluster.ts';
import { Cluster, Member, QuorumDevice } from './elements.ts';
import { servesSharedStorage } from './sharedWriters.ts';

type Group = Pick<ViewContext, 'index' | 'managed'>;

/** Without corosync.conf, a cluster may have a quorum device and another link. Without any cluster file, the servers that share storage may be in a cluster. */
export function unlistedElements(group: Group): readonly Unlisted[] {
  const { index } = group;
  if (index.all(Cluster).length === 0) return clusterOfWriters(group);
  return index.all(Cluster).flatMap((cluster) => [...quorumDevice(cluster, group), ...secondRing(cluster, group)]);
}

function quorumDevice(cluster: Cluster, { index }: Group): readonly Unlisted[] {
  const cause = index.by(Member, 'clusterId', cluster.id).find((member) => hasPlaceholder(member, 'votes'));
  if (!cause || index.by(QuorumDevice, 'clusterId', cluster.id).length > 0) return [];
  const server = unlisted(Server, cluster, { hostName: cluster.id });
  const device = unlisted(QuorumDevice, cluster, { clusterId: cluster.id, serverId: server.id, algorithm: 'ffsplit' });
  return [{ cause, elements: [server, device] }];
}

function secondRing(cluster: Cluster, { index }: Group): readonly Unlisted[] {
  if (!hasPlaceholder(cluster, 'ringNetworkIds')) return [];
  const network = unlisted(Network, cluster, { cidr: '', purpose: 'client' });
  const links = index
    .by(Member, 'clusterId', cluster.id)
    .map((member) => unlisted(Address, member, { serverId: member.serverId, networkId: network.id, ip: '' }));
  const rings = { id: cluster.id, ringNetworkIds: [...cluster.ringNetworkIds, network.id] };
  return [{ cause: cluster, elements: [network, ...links, rings] }];
}

function clusterOfWriters({ index, managed }: Group): readonly Unlisted[] {
  const writers = managed.filter(servesSharedStorage);
  const cause = index.elements.find((element) => ['role', 'journals'].some((field) => hasPlaceholder(element, field)));
  if (!cause || writers.length === 0) return [];
  const cluster = unlisted(Cluster, cause, { ...BLANK_CLUSTER, ringNetworkIds: [] });
  const members = [...new Set(writers.flatMap(({ serverIds }) => serverIds))].map((serverId, at) =>
    unlisted(Member, cause, { clusterId: cluster.id, serverId, nodeId: at + 1, votes: 1 }, `-${at}`),
  );
  return [{ cause, elements: [cluster, ...members] }];
}
