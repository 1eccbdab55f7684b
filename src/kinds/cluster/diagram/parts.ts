import type { DesignIndex } from '#core/model/designIndex.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import {
  arrowOn,
  FloatingAddress,
  floatingRows,
  isLayerShown,
  frameMembers,
  failoverLabels,
  hostOfAddress,
  serversOfAddress,
} from '#kinds/common/index.ts';
import type { DrawContext, ViewContext } from '#kinds/contract/kind.ts';
import { Cluster, FenceDevice, QuorumDevice } from '../model/elements.ts';
import { fenceAddress } from '../model/fenceAddress.ts';
import { fenceAgentName, usesReservations } from '../model/fenceMethod.ts';
import { isReactor } from '../model/managers.ts';
import { memberServers } from '../model/memberServers.ts';
import { usedDeviceFilter } from './usedDeviceFilter.ts';

/** A cluster is a frame. Its fence devices, quorum device and virtual IP addresses are rows on the servers. */
export function diagram(context: DrawContext): readonly DiagramPart[] {
  const { index } = context;
  return [
    ...index.all(Cluster).map((cluster) => clusterFrame(cluster, index)),
    ...index.all(FenceDevice).filter(usedDeviceFilter(index)).flatMap(fenceParts),
    ...(isLayerShown('fence-devices', context) ? index.all(FenceDevice) : [])
      .filter(usedDeviceFilter(index))
      .flatMap(sbdAnnotations),
    ...index
      .all(QuorumDevice)
      .filter(usedDeviceFilter(index))
      .flatMap((device) => quorumParts(device, index)),
    ...index.all(FloatingAddress).flatMap((address) => addressParts(address, context)),
  ];
}

function clusterFrame(cluster: Cluster, index: DesignIndex): DiagramPart {
  const { id: elementId, name, order } = cluster;
  const members = memberServers(index, elementId);
  const memberIds = members.map((server) => server.id);
  const manager = isReactor(cluster) ? 'drbd-reactor' : 'Pacemaker';
  const title = /cluster/i.test(name) ? `${name} (${manager})` : `${manager} cluster ${name}`;
  const { around, holds } = frameMembers(members, index);
  const stem = /^[a-z][a-z0-9]*/.exec(name.toLowerCase())?.[0];
  const docs = { group: 'cluster', inside: around ? [around.id] : [], holds, stem } as const;
  const common = { elementId, name, title, layer: 'clusters', docs };
  return memberIds.length === 0
    ? { ...common, part: 'card', role: 'other', isGroup: true, icon: 'server', subtitles: ['no members'], order }
    : { ...common, part: 'frame', role: 'group', memberIds };
}

const FENCING: Readonly<Record<FenceDevice['agent'], string>> = {
  fence_ipmilan: 'IPMI fencing',
  fence_apc_snmp: 'PDU fencing',
  fence_virsh: 'libvirt fencing',
  fence_sbd: 'SBD fencing',
  fence_kdump: 'kdump fencing',
  fence_scsi: 'SCSI fencing',
  fence_mpath: 'SCSI fencing',
  other: 'Fencing',
};

function sbdAnnotations({ agent, diskIds = [] }: FenceDevice): DiagramPart[] {
  return agent === 'fence_sbd' ? diskIds.map((elementId) => ({ part: 'annotation', elementId, detail: 'SBD' })) : [];
}

function fenceParts(device: FenceDevice): DiagramPart[] {
  const { id: elementId, name, clusterId, targetIds } = device;
  const layer = 'fence-devices';
  const rows = [undefined, ...targetIds].map((cardId): DiagramPart => ({
    part: 'row',
    elementId,
    cardId,
    section: 'fact',
    icon: 'fence',
    label: FENCING[device.agent],
    details: [
      ...(device.agent === 'other' || usesReservations(device) ? [fenceAgentName(device)] : []),
      fenceAddress(device),
    ],
    layer,
    docs: { label: name, inside: [clusterId] },
  }));
  const line = {
    part: 'arrow',
    elementId,
    from: elementId,
    label: 'fences',
    heads: 'forward',
    meaning: 'access',
    layer,
  } as const;
  return [...rows, ...targetIds.map((to) => ({ ...line, key: to, to }))];
}

function quorumParts(device: QuorumDevice, index: DesignIndex): DiagramPart[] {
  const { id: elementId, name, algorithm, serverId, clusterId } = device;
  const layer = 'quorum-devices';
  const details = ['quorum device', algorithm];
  return [
    { part: 'row', elementId, cardId: serverId, section: 'service', icon: 'quorum', label: name, details, layer },
    ...memberServers(index, clusterId).map((member, at): DiagramPart => ({
      part: 'link',
      elementId,
      ...(at > 0 && { key: member.id }),
      from: elementId,
      to: member.id,
      meaning: 'vote',
      heads: 'forward',
      label: ['quorum vote'],
      layer,
      docs: false,
    })),
    {
      part: 'arrow',
      elementId,
      from: elementId,
      to: clusterId,
      label: 'votes',
      heads: 'forward',
      meaning: 'access',
      layer,
    },
  ];
}

function addressParts(address: FloatingAddress, context: ViewContext): DiagramPart[] {
  const { index } = context;
  const own = serversOfAddress(address, index);
  const candidates = own.length > 0 ? own : memberServers(index, address.clusterId ?? '').map((server) => server.id);
  const current = hostOfAddress(address, context);
  const { id: elementId, networkId, followsId } = address;
  const layer = 'floating-addresses';
  const label = address.ip === '' ? address.name : address.ip;
  const [remark] = address.failoverBy ? failoverLabels(address, index) : [];
  const rows = floatingRows(
    {
      elementId,
      section: 'service',
      icon: 'address',
      label,
      technicalName: address.ip,
      details: ['VIP', ...(remark ? [remark] : [])],
      state: { word: 'active', tone: 'active' },
      layer,
      docs: { description: remark ? [remark] : [] },
    },
    current ?? candidates[0],
    candidates,
  );
  const line = { part: 'arrow', elementId } as const;
  const toNetwork = {
    ...line,
    key: 'network',
    to: elementId,
    heads: 'none',
    meaning: 'path',
    layer: 'networks',
  } as const;
  return [
    ...rows,
    ...(networkId === undefined ? [] : [{ ...toNetwork, from: networkId }]),
    ...rows.flatMap(({ cardId }) =>
      followsId === undefined || cardId === undefined
        ? []
        : arrowOn(cardId, { elementId, from: elementId, to: followsId, layer }),
    ),
  ];
}
