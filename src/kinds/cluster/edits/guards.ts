import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import {
  addServer,
  assignAddress,
  FloatingAddress,
  joinNetwork,
  Mount,
  Network,
  Service,
  nextFreeAddress,
  nextFreeHostName,
  type Server,
  type Site,
  candidateServersOf,
} from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { QuorumDevice, type Cluster } from '../model/elements.ts';
import { isReactor } from '../model/managers.ts';
import { memberServers } from '../model/memberServers.ts';
import { addFenceDevice, clusterOf, fenceDevicesOf } from './members.ts';

/** The first host number for virtual IP addresses. */
export const FIRST_FLOATING = 10;

/** Adds a fence device for the first member that has none. */
export function addClusterFencing(cluster: Cluster, { index }: EditContext): Verdict {
  const members = memberServers(index, cluster.id);
  const bare = members.find((server) => fenceDevicesOf(index, cluster.id, server.id).length === 0);
  if (members.length === 0) return refuse(`${cluster.name} has no nodes to fence. Add a server first.`);
  if (!bare)
    return refuse(
      `Every node of ${cluster.name} already has a fence device. To add a second one, drop it onto the node.`,
    );
  return addServerFencing(cluster, bare, index);
}

/** Adds a fence device for a member, in addition to any that it has. */
export function addServerFencing(cluster: Cluster, server: Server, index: DesignIndex): Verdict {
  if (isReactor(cluster)) return refuse(`${cluster.name} is managed by drbd-reactor, which does not use fencing.`);
  return allow(
    `Add a fence device for ${server.name}`,
    buildEdit(index.catalog, (builder) => {
      addFenceDevice(builder, cluster.id, server.id);
    }),
  );
}

/** The host of a quorum device: an existing server, or a new one with an optional location. */
export interface QuorumDeviceHost {
  readonly host?: Server;
  readonly site?: Site;
}

/** Adds a quorum device on a server outside the cluster, and creates that server if necessary. */
export function addQuorumDevice(cluster: Cluster, { host, site }: QuorumDeviceHost, { index }: EditContext): Verdict {
  if (isReactor(cluster))
    return refuse(`${cluster.name} is managed by drbd-reactor, which uses DRBD quorum instead of a quorum device.`);
  const [known] = index.by(QuorumDevice, 'clusterId', cluster.id);
  if (known) return refuse(`${cluster.name} already has a quorum device.`);
  const members = memberServers(index, cluster.id);
  if (host && members.some((member) => member.id === host.id)) {
    return refuse(`${host.name} is a node of ${cluster.name}. The quorum device must run outside the cluster.`);
  }
  return allow(
    host
      ? `Add a quorum device for ${cluster.name} on ${host.name}`
      : `Add a quorum device and its server for ${cluster.name}${site ? ` in ${site.name}` : ''}`,
    buildEdit(index.catalog, (builder) => {
      const server = host ?? addWitness(builder, site);
      placeVote(builder, cluster, { server, memberIds: members.map((member) => member.id) });
    }),
  );
}

export function addWitness(builder: EditBuilder, site: Site | undefined): Server {
  return addServer(builder, { hostName: nextFreeHostName(builder.index, ['witness'], 'witness'), siteId: site?.id });
}

export function placeVote(
  builder: EditBuilder,
  cluster: Cluster,
  { server, memberIds }: { readonly server: Server; readonly memberIds: readonly ElementId[] },
): void {
  const clients = cluster.ringNetworkIds.find((id) => builder.index.find(Network, id)?.purpose === 'client');
  if (clients === undefined) joinNetwork(builder, 'client', [...memberIds, server.id]);
  else assignAddress(builder, server.id, clients);
  // ffsplit gives its vote to one half of a cluster, so it is useful only with an even number of nodes (corosync-qdevice(8)).
  const algorithm = memberIds.length % 2 === 0 ? 'ffsplit' : 'lms';
  builder.add(QuorumDevice, 'Quorum device', { clusterId: cluster.id, serverId: server.id, algorithm });
}

/** Adds a virtual IP address to a cluster. It follows `followed`, or else the first failover resource that has no address. That of a service that other software fails over needs no cluster. */
export function addFloatingAddress(
  cluster: Cluster | undefined,
  followed: Mount | Service | undefined,
  { index }: EditContext,
): Verdict {
  const mover = followed ?? (cluster && moverWithoutAddress(index, cluster));
  return allow(
    mover ? `Add a virtual IP address for ${mover.name}` : `Add a virtual IP address to ${cluster?.name}`,
    buildEdit(index.catalog, (builder) => {
      const memberIds = cluster
        ? memberServers(builder.index, cluster.id).map((server) => server.id)
        : followed
          ? candidateServersOf(followed)
          : [];
      const network = joinNetwork(builder, 'client', memberIds);
      const ip = nextFreeAddress(builder.index, network, FIRST_FLOATING) ?? '';
      const follows = mover ? { followsId: mover.id } : {};
      builder.add(FloatingAddress, ip || 'Virtual IP address', {
        ...(cluster && { clusterId: cluster.id }),
        networkId: network.id,
        ip,
        ...follows,
      });
    }),
  );
}

function moverWithoutAddress(index: DesignIndex, cluster: Cluster): Mount | Service | undefined {
  return [...index.all(Mount), ...index.all(Service)].find(
    (mover) =>
      mover.standbyIds.length > 0 &&
      clusterOf(index, mover.serverId)?.id === cluster.id &&
      index.by(FloatingAddress, 'followsId', mover.id).length === 0,
  );
}
