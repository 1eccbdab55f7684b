import { defineClaim, type Claim, type ClaimedValue, type ClaimType } from '#core/claims/claim.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { canonicalIp } from '#core/network/subnet.ts';
import {
  Address,
  candidateServersOf,
  Filesystem,
  FloatingAddress,
  HOST_NAMES,
  IP_ADDRESSES,
  Mount,
  PORTS,
  Server,
  usesO2cb,
} from '#kinds/common/index.ts';
import { Cluster, FenceDevice, Member, QuorumDevice } from './elements.ts';
import { fenceAddress } from './fenceAddress.ts';
import { fenceAgentName, isInsideTarget } from './fenceMethod.ts';
import { plugsOf } from './fenceTexts.ts';
import { isReactor } from './managers.ts';
import { COROSYNC_PORT, DLM_PORT, O2CB_PORT, PCSD_PORT, QNETD_PORT } from './portNumbers.ts';
import { sbdTimings } from './sbdTimings.ts';

export const CLUSTER_NAME = defineClaim({ type: Cluster, namespace: { label: 'cluster name' }, field: 'clusterName' });

export const MEMBER_SERVER = defineClaim({
  type: Member,
  namespace: { label: 'node' },
  valuesOf: ({ serverId }) => [serverId],
});

export const MEMBER_NODE_ID = defineClaim({
  type: Member,
  namespace: { label: 'node ID' },
  field: 'nodeId',
  scopesOf: ({ clusterId }) => [clusterId],
});

export const QUORUM_VOTE = defineClaim({
  type: QuorumDevice,
  namespace: { label: 'vote' },
  valuesOf: ({ clusterId }) => [clusterId],
});

const CLUSTER_PORTS = defineClaim({
  type: Cluster,
  namespace: PORTS,
  valuesOf: (cluster) =>
    (isReactor(cluster)
      ? []
      : [PCSD_PORT, DLM_PORT, ...cluster.ringNetworkIds.map((_, at) => `${COROSYNC_PORT + at}/udp`)]
    ).map((text) => ({ text, holder: 'cluster stack' })),
  scopesOf: ({ id }, index) => index.by(Member, 'clusterId', id).map(({ serverId }) => serverId),
  hasPrecedence: true,
});

const QUORUM_PORT = defineClaim({
  type: QuorumDevice,
  namespace: PORTS,
  valuesOf: () => [{ text: QNETD_PORT, holder: 'cluster stack' }],
  scopesOf: ({ serverId }) => [serverId],
  hasPrecedence: true,
});

const O2CB_PORTS = defineClaim({
  type: Filesystem,
  namespace: PORTS,
  valuesOf: (filesystem) => (usesO2cb(filesystem) ? [{ text: String(O2CB_PORT), holder: 'cluster stack' }] : []),
  scopesOf: ({ id }, index) => index.by(Mount, 'sourceId', id).flatMap(candidateServersOf),
  hasPrecedence: true,
});

export const FENCE_ADDRESS = defineClaim({
  type: FenceDevice,
  namespace: IP_ADDRESSES,
  field: 'ip',
  valuesOf: addressOfEquipment,
  tolerates: mayBeSameMachine,
});

export const FENCE_HOST_NAME = defineClaim({
  type: FenceDevice,
  namespace: HOST_NAMES,
  field: 'ip',
  valuesOf: (device) => (canonicalIp(device.ip) === undefined ? addressOfEquipment(device) : []),
  // A BMC often has the name of its server in another domain.
  tolerates: (device, other, index) => other.key !== device.ip.toLowerCase() || mayBeSameMachine(device, other, index),
});

/** Several fence devices can be outlets of one PDU or guests of one hypervisor. `FENCE_BMC` and `FENCE_PLUGS` tell them apart. */
function addressOfEquipment(device: FenceDevice): readonly ClaimedValue[] {
  return [{ text: fenceAddress(device), holder: device.agent }];
}

/** A hypervisor, a management API or a virtual BMC can run on a server of the design, but not in the cluster that it fences. */
function mayBeSameMachine(device: FenceDevice, { element }: Claim, index: DesignIndex): boolean {
  const isVirtualBmc = isInsideTarget(device) && selectorOf(device) !== '';
  if (isA(FenceDevice, element)) return device.agent === 'other' || isVirtualBmc;
  if (device.agent === 'fence_apc_snmp' || (isInsideTarget(device) && !isVirtualBmc)) return false;
  if (isA(FloatingAddress, element)) return element.clusterId !== device.clusterId;
  const serverId = isA(Address, element) ? element.serverId : isA(Server, element) ? element.id : undefined;
  if (serverId === undefined) return device.agent === 'other';
  return (
    !device.targetIds.includes(serverId) &&
    index.by(Member, 'serverId', serverId).every(({ clusterId }) => clusterId !== device.clusterId)
  );
}

/** A BMC controls one server. The address and a few parameters select it, and the node name plays no part. */
export const FENCE_BMC = defineClaim({
  type: FenceDevice,
  namespace: { label: 'BMC', keyOf: (text) => text.replace(/^\S+/, (ip) => equipmentOf({ ip })) },
  derivedFrom: 'ip',
  valuesOf: (device) =>
    (isInsideTarget(device) && device.ip !== '' ? device.targetIds : []).map((holder) => {
      const plugs = device.agent === 'other' ? plugsOf(device, holder) : [];
      return { text: [device.ip, selectorOf(device), ...plugs].join(' ').trim(), holder };
    }),
});

const SELECTORS = /^(?:ipport=(?!623$|443$)|target=|systems[-_]uri=)/;

/** The parameters that select one of several BMCs at an address (fence_ipmilan(8), fence_redfish(8)). */
function selectorOf({ parameters = [] }: FenceDevice): string {
  return parameters
    .map(({ name, value }) => `${name}=${value}`)
    .filter((pair) => SELECTORS.test(pair))
    .sort()
    .join(' ');
}

export const FENCE_PLUGS = defineClaim({
  type: FenceDevice,
  namespace: { label: 'outlet' },
  derivedFrom: 'ip',
  valuesOf: (device) =>
    (['fence_apc_snmp', 'fence_virsh', 'other'].includes(device.agent) && !isInsideTarget(device)
      ? device.targetIds
      : []
    ).flatMap((holder) =>
      plugsOf(device, holder)
        .flatMap((plugs) => plugs.split(','))
        .map((text) => ({ text, holder })),
    ),
  scopesOf: (device) => [`${fenceAgentName(device)} ${equipmentOf(device) || device.id}`],
});

/** Clusters can share an SBD disk, but its header holds one set of timeouts. */
export const SBD_HEADER = defineClaim({
  type: FenceDevice,
  namespace: { label: 'SBD disk' },
  valuesOf(device, index) {
    if (device.agent !== 'fence_sbd') return [];
    const { watchdog, wait } = sbdTimings(device, index);
    return (device.diskIds ?? []).map((text) => ({ text, holder: `${watchdog} ${wait}` }));
  },
  tolerates: ({ clusterId }, { element }) => isA(FenceDevice, element) && element.clusterId === clusterId,
});

function equipmentOf({ ip }: Pick<FenceDevice, 'ip'>): string {
  return canonicalIp(ip) ?? ip.toLowerCase();
}

export const claims: readonly ClaimType[] = [
  CLUSTER_NAME,
  MEMBER_SERVER,
  MEMBER_NODE_ID,
  QUORUM_VOTE,
  CLUSTER_PORTS,
  QUORUM_PORT,
  O2CB_PORTS,
  FENCE_ADDRESS,
  FENCE_HOST_NAME,
  FENCE_BMC,
  FENCE_PLUGS,
  SBD_HEADER,
];
