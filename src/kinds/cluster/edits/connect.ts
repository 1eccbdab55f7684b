import { inSequence } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, toConfirm, type Verdict, refuse } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { isInSubnet } from '#core/network/subnet.ts';
import {
  assignAddress,
  Disk,
  FloatingAddress,
  Mount,
  Network,
  Server,
  Service,
  nextFreeAddress,
  serversOfAddress,
} from '#kinds/common/index.ts';
import { laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Cluster, FenceDevice, Member } from '../model/elements.ts';
import { memberServers } from '../model/memberServers.ts';
import { dropMoved } from './drop.ts';
import { addQuorumDevice, FIRST_FLOATING } from './guards.ts';
import { clusterOf } from './members.ts';
import { attachSbdDisk } from './sbdDisk.ts';

/** Corosync gets a second ring from a link; further networks only give the nodes addresses. */
const USUAL_RINGS = 2;

/** The edit for connecting two elements in the editor, in either direction. */
export function connectPair(from: ElementBase, to: ElementBase, context: EditContext): Verdict | undefined {
  return connectOneWay(from, to, context) ?? connectOneWay(to, from, context);
}

function connectOneWay(from: ElementBase, to: ElementBase, context: EditContext): Verdict | undefined {
  if (isA(FloatingAddress, from) && isA(Network, to)) return moveAddress(from, to, context.index);
  if (isA(FloatingAddress, from)) return dropMoved(from, to, context);
  if (isA(FenceDevice, from)) return dropMoved(from, to, context) ?? linkSharedDisk(from, to, context);
  if (isA(Server, from)) return linkWitness(from, to, context);
  if (!isA(Cluster, from)) return undefined;
  if (isA(Network, to) && isNextRing(from, to)) return addRing(from, to, context.index);
  const isOwnPart = [Server, Disk, Cluster, FenceDevice, FloatingAddress].some(({ type }) => type === to.type);
  return isOwnPart ? undefined : linkEveryNode(from, to, context);
}

/** The line from a server outside a cluster to a node is the vote of a quorum device. It is offered if the server does nothing else. */
function linkWitness(server: Server, to: ElementBase, context: EditContext): Verdict | undefined {
  const { index } = context;
  const cluster = isA(Cluster, to) ? to : isA(Server, to) ? clusterOf(index, to.id) : undefined;
  const isBusy = [Mount, Service].some((type) =>
    index.referrers(server.id).some((use) => use.element.type === type.type),
  );
  if (!cluster || isBusy || clusterOf(index, server.id)) return undefined;
  const verdict = addQuorumDevice(cluster, { host: server }, context);
  return verdict.ok && memberServers(index, cluster.id).length > 1 ? toConfirm(verdict) : undefined;
}

/** Moves a virtual IP address to another network, in which the nodes get addresses too. */
function moveAddress(address: FloatingAddress, network: Network, index: DesignIndex): Verdict {
  if (address.networkId === network.id) return refuse(`${address.name} is already in ${network.name}.`);
  const ip = isInSubnet(address.ip, network.cidr) ? address.ip : nextFreeAddress(index, network, FIRST_FLOATING);
  if (ip === undefined)
    return refuse(`${network.name} (${network.cidr}) has no free address. Enlarge its subnet first.`);
  return allow(
    `Change ${address.name} to ${ip} in ${network.name}`,
    buildEdit(index.catalog, (builder) => {
      builder.patch(address, { networkId: network.id, ip, ...(address.name === address.ip && { name: ip }) });
      const members = memberServers(index, address.clusterId ?? '').map(({ id }) => id);
      for (const id of members.length > 0 ? members : serversOfAddress(address, index))
        assignAddress(builder, id, network.id);
    }),
  );
}

/** A device that uses no disk stays as it is, so the user confirms that the cluster gets SBD besides it. */
function linkSharedDisk(device: FenceDevice, disk: ElementBase, context: EditContext): Verdict | undefined {
  const cluster = context.index.find(Cluster, device.clusterId);
  const verdict = cluster && attachSbdDisk(cluster, disk, context);
  return verdict && device.agent !== 'fence_sbd' ? toConfirm(verdict) : verdict;
}

function isNextRing({ ringNetworkIds }: Cluster, { id, purpose }: Network): boolean {
  return ringNetworkIds.length < USUAL_RINGS && !ringNetworkIds.includes(id) && ['cluster', 'client'].includes(purpose);
}

function addRing(cluster: Cluster, network: Network, index: DesignIndex): Verdict {
  return allow(
    `Use ${network.name} as a Corosync ring of ${cluster.name}`,
    buildEdit(index.catalog, (builder) => {
      for (const { id } of memberServers(index, cluster.id)) assignAddress(builder, id, network.id);
      builder.patch(cluster, { ringNetworkIds: [...cluster.ringNetworkIds, network.id] });
    }),
  );
}

/** A link to a cluster is a link to each of its nodes. */
function linkEveryNode(cluster: Cluster, other: ElementBase, context: EditContext): Verdict | undefined {
  // A container of storage is linked through its storage, so that a choice is made once for all nodes.
  if (context.representedBy(other).length > 0) return undefined;
  const nodes = memberServers(context.index, cluster.id);
  const verdicts = nodes.map(({ id }) => context.link(other.id, id));
  if (!verdicts.some(({ ok }) => ok)) return verdicts.find((verdict) => !verdict.ok && !verdict.isUnrelated);
  // A service from elsewhere is linked to what runs on the nodes, and the user chooses to what.
  if (isA(Service, other) && clusterOf(context.index, other.serverId) !== cluster) return choiceOf(verdicts);
  return allow(
    `Link ${other.name} to every node of ${cluster.name}`,
    inSequence(nodes.map(({ id }) => laterStep(context, (later) => later.link(other.id, id)))),
  );
}

/** A membership stands for its server. */
export function represents(element: ElementBase, index: DesignIndex): readonly ElementBase[] {
  const server = isA(Member, element) ? index.get(element.serverId) : undefined;
  return server ? [server] : [];
}

export const linkAdvice: Readonly<Record<string, string>> = {
  cluster: 'Link a cluster that has nodes to a network, a SAN switch or shared storage.',
  'fence-device': 'Link a fence device to the node that it fences, or to a LUN for SBD.',
  'quorum-device': 'A quorum device already votes for all nodes of its cluster.',
};
