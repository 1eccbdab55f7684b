import { firstUnclaimed } from '#core/claims/allocate.ts';
import { hostNameToIdentifier } from '#core/edits/derivedName.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import { unusedNumber } from '#core/edits/unused.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import {
  assignAddress,
  joinNetwork,
  Network,
  Server,
  nextFreeAddress,
  realNetworks,
  sharedNetworks,
} from '#kinds/common/index.ts';
import { CLUSTER_NAME, MEMBER_NODE_ID } from '../model/claims.ts';
import { Cluster, FenceDevice, Member } from '../model/elements.ts';
import { isReactor } from '../model/managers.ts';

/** The fence delay in seconds that decides a fence race in a two-node cluster (pacemaker-fenced(7), pcmk_delay_base). */
const HEAD_START = 5;
/** The subnet for the addresses of fence devices if the design has no management network. */
const MANAGEMENT = { cidr: '10.3.1.0/24' };

/** Adds a cluster with fencing enabled, and with rings that suit the servers that will join it. */
export function addCluster(builder: EditBuilder, serverIds: readonly ElementId[] = []): Cluster {
  const clusters = builder.index.all(Cluster);
  const at = unusedNumber(
    clusters.map((cluster) => Number(/\d+$/.exec(cluster.clusterName)?.[0] ?? 0)),
    1,
  );
  const clusterName = firstUnclaimed(builder.index, CLUSTER_NAME, (more) => `cluster-${at + more}`);
  const cluster = builder.add(Cluster, clusterName.replace(/^c/, 'C').replace('-', ' '), {
    clusterName,
    ringNetworkIds: [],
    fencing: 'on',
    noQuorumPolicy: 'stop',
    stickiness: 200,
  });
  builder.patch(cluster, { ringNetworkIds: chooseRings(builder, serverIds).map(({ id }) => id) });
  return cluster;
}

/** Up to two real networks of the servers. In a sketch, a private network that they share or else a new one, and the client network. */
function chooseRings(builder: EditBuilder, serverIds: readonly ElementId[]): readonly Network[] {
  const shared = sharedNetworks(builder.index, 'cluster', serverIds);
  const real = realNetworks(builder.index, 'cluster', serverIds);
  if (real.length > 0) return (shared.length > 0 ? shared : real).slice(0, 2);
  return [
    shared.find(({ purpose }) => purpose !== 'client') ?? joinNetwork(builder, 'cluster', []),
    shared.find(({ purpose }) => purpose === 'client') ?? joinNetwork(builder, 'client', []),
  ];
}

/**
 * Moves a server into a cluster. It gets a node id, addresses in the ring and client networks, and a fence device if fencing is
 * enabled.
 */
export function joinCluster(builder: EditBuilder, clusterId: ElementId, serverId: ElementId): void {
  leaveOthers(builder, clusterId, serverId);
  const server = builder.index.find(Server, serverId);
  const nodeId = firstUnclaimed(builder.index, { ...MEMBER_NODE_ID, scopes: [clusterId] }, (at) => at + 1);
  const memberships = builder.index.by(Member, 'serverId', serverId);
  const [known] = memberships;
  if (known) builder.patch(known, { clusterId, nodeId });
  else builder.add(Member, server?.name ?? 'member', { clusterId, serverId, nodeId, votes: 1 });
  const cluster = builder.index.find(Cluster, clusterId);
  const rings = cluster?.ringNetworkIds ?? [];
  const clientIds = builder.index
    .all(Network)
    .filter((network) => network.purpose === 'client')
    .map((network) => network.id);
  for (const networkId of new Set([...rings, ...clientIds])) assignAddress(builder, serverId, networkId);
  const isFenced = fenceDevicesOf(builder.index, clusterId, serverId).length > 0;
  if (!isFenced && !(cluster && isReactor(cluster))) addFenceDevice(builder, clusterId, serverId);
}

function leaveOthers(builder: EditBuilder, clusterId: ElementId, serverId: ElementId): void {
  const [, ...surplus] = builder.index.by(Member, 'serverId', serverId);
  builder.remove(surplus.map((member) => member.id));
  for (const device of builder.index.by(FenceDevice, 'targetIds', serverId)) {
    if (device.clusterId === clusterId) continue;
    if (device.targetIds.length === 1) builder.patch(device, { clusterId });
    else builder.patch(device, { targetIds: device.targetIds.filter((id) => id !== serverId) });
  }
}

/** The fence devices whose only target is this server. */
export function ownFenceDevices(index: DesignIndex, clusterId: ElementId, serverId: ElementId): readonly FenceDevice[] {
  return fenceDevicesOf(index, clusterId, serverId).filter((device) => device.targetIds.length === 1);
}

/** Removes a server from its cluster, along with the fence devices whose only target it is. */
export function leaveCluster(builder: EditBuilder, clusterId: ElementId, serverId: ElementId): void {
  const members = builder.index.by(Member, 'serverId', serverId).filter((member) => member.clusterId === clusterId);
  const devices = fenceDevicesOf(builder.index, clusterId, serverId);
  const lonely = ownFenceDevices(builder.index, clusterId, serverId);
  for (const device of devices) builder.patch(device, { targetIds: device.targetIds.filter((id) => id !== serverId) });
  builder.remove([...members, ...lonely].map((element) => element.id));
}

/** Adds a fence device for a server: IPMI as the first, which takes over the address of its BMC, and a switched PDU as the second. */
export function addFenceDevice(builder: EditBuilder, clusterId: ElementId, serverId: ElementId): FenceDevice {
  const { index } = builder;
  const server = index.find(Server, serverId);
  const host = server?.hostName ?? 'server';
  const isRaceOpen = index.by(FenceDevice, 'clusterId', clusterId).every((device) => device.delay === 0);
  const isSecondary = fenceDevicesOf(index, clusterId, serverId).length > 0;
  const stem = `${isSecondary ? 'power' : 'fence'}_${hostNameToIdentifier(host)}`;
  const names = new Set(index.all(FenceDevice).map((device) => device.name));
  const at = unusedNumber(
    [...names].map((name) => Number(name.startsWith(`${stem}_`) ? name.slice(stem.length + 1) : 1)),
    2,
  );
  const management = index.all(Network).find((network) => network.purpose === 'management');
  const bmcAddress = isSecondary ? undefined : server?.bmcAddress;
  const { bmcAddress: origin, ...origins } = server?.valueOrigins ?? {};
  const device = builder.add(FenceDevice, names.has(stem) ? `${stem}_${at}` : stem, {
    clusterId,
    targetIds: [serverId],
    agent: isSecondary ? 'fence_apc_snmp' : 'fence_ipmilan',
    ip: bmcAddress || (nextFreeAddress(index, management ?? MANAGEMENT) ?? ''),
    delay: isRaceOpen ? HEAD_START : 0,
  });
  if (server && bmcAddress !== undefined) builder.patch(server, { bmcAddress: undefined, valueOrigins: origins });
  if (bmcAddress && origin !== `example:${bmcAddress}`) builder.patch(device, { valueOrigins: { ip: 'entered' } });
  return device;
}

/** The cluster's fence devices that target the server. */
export function fenceDevicesOf(index: DesignIndex, clusterId: ElementId, serverId: ElementId): readonly FenceDevice[] {
  return index.by(FenceDevice, 'targetIds', serverId).filter((device) => device.clusterId === clusterId);
}

export function clusterOf(index: DesignIndex, serverId: ElementId): Cluster | undefined {
  return index.find(Cluster, index.by(Member, 'serverId', serverId)[0]?.clusterId);
}
