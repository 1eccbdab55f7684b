import { memoize } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { formatAllNames } from '#core/rules/formatNames.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { KindResilience } from '#kinds/contract/kindResilience.ts';
import { Address, isSeparated, Server, wiringOf } from '#kinds/common/index.ts';
import { Cluster, FenceDevice, Member, QuorumDevice } from '../model/elements.ts';
import { isPdu } from '../model/fenceMethod.ts';
import { importedCibOf } from '../model/importedCib.ts';
import { isReactor } from '../model/managers.ts';
import { clusterState } from '../simulation/facts.ts';
import { o2cbPhases } from './o2cbPhases.ts';
import { phasesUntilFenced } from './peerLossPhases.ts';
import { isUnfenced, recoveryPhases } from './recoveryPhases.ts';
import { remedies } from './remedies.ts';
import { hardware } from './hardware.ts';

export const resilience: KindResilience = {
  hardware,
  remedies,
  // An imported configuration can tie any resources together, and the priority of a node is a sum over its resources.
  countsVolumes: ({ index, simulation }) =>
    index
      .all(Cluster)
      .some(
        (one) => one.priorityDelay !== undefined || importedCibOf(one) || clusterState(simulation, one.id)?.hasBalanced,
      ),
  // A PDU switches one feed, so it cannot fence a server that has a second.
  singleFeedIds: (index) =>
    index.all(FenceDevice).flatMap((device) => (isPdu(device) ? [device.id, ...device.targetIds] : [])),
  // SBD and storage fencing have no hardware of their own.
  componentClass: (element) => (isA(FenceDevice, element) && element.ip !== '' ? 'fenceDevice' : undefined),
  assumedConnection: (cluster, index) =>
    isA(Cluster, cluster) && !isReactor(cluster)
      ? {
          serverIds: index.by(Member, 'clusterId', cluster.id).map(({ serverId }) => serverId),
          networkIds: cluster.ringNetworkIds,
          purpose: 'replication',
          fieldsFor: (id) => ({ ringNetworkIds: [id] }),
        }
      : undefined,
  isDegraded: ({ serverIds: [serverId = ''] }, { index, simulation }) =>
    index.by(Member, 'serverId', serverId).some(({ clusterId }) => {
      const parts = partsByCluster(index).get(clusterId) ?? [];
      if (parts.some((id) => simulation.failed.has(id))) return true;
      if (simulation.isolations.length === 0) return false;
      const voters = parts.filter((id) => index.find(Server, id));
      return voters.some((a) => voters.some((b) => isSeparated(wiringOf(index, simulation), a, b)));
    }),
  recoveryPhases: (recovery) => [...recoveryPhases(recovery), ...o2cbPhases(recovery)],
  isUnfenced,
  peerLossPhases: phasesUntilFenced,
  describeDivision: describePartitions,
};

const partsByCluster = memoize(
  (index: DesignIndex) => new Map(index.all(Cluster).map(({ id }) => [id, partsOf(id, index)])),
);

/** The elements that a failover relies on: those that provide votes, the Corosync links and the fence devices, with their disks and what holds those. */
function partsOf(clusterId: ElementId, index: DesignIndex): readonly ElementId[] {
  const rings = index.find(Cluster, clusterId)?.ringNetworkIds ?? [];
  const serverIds = index.by(Member, 'clusterId', clusterId).map(({ serverId }) => serverId);
  const devices = index.by(FenceDevice, 'clusterId', clusterId);
  const links = serverIds
    .flatMap((id) => index.by(Address, 'serverId', id))
    .filter(({ networkId }) => rings.includes(networkId));
  return [
    ...rings,
    ...serverIds,
    ...[
      ...links,
      ...devices,
      ...devices.flatMap(({ diskIds = [] }) => diskIds.flatMap((id) => ancestorsOf(index, id).slice(0, 2))),
    ].map(({ id }) => id),
    ...index.by(QuorumDevice, 'clusterId', clusterId).flatMap(({ id, serverId }) => [id, serverId]),
  ];
}

function describePartitions({ index, simulation }: ViewContext): readonly string[] {
  return index.all(Cluster).flatMap(({ id, name }) => {
    const { partitions = [], quorate = [] } = clusterState(simulation, id) ?? {};
    if (partitions.length < 2) return [];
    return partitions.map((serverIds, at) => {
      const quorum = serverIds.some((serverId) => quorate.includes(serverId)) ? 'with' : 'without';
      return `Partition ${at + 1} of ${name}: ${formatAllNames(index, serverIds)}, ${quorum} quorum.`;
    });
  });
}
