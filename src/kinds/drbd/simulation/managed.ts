import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { SimulationState } from '#core/model/simulationState.ts';
import type { ManagedResource, StorageQuorum } from '#core/resources/managedResource.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { manageVolumeGroup } from '#kinds/common/index.ts';
import { managedIdOf, promotionNeeds } from '../model/drbdDevice.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { quorumPolicyOf } from '../model/quorumPolicy.ts';
import { hasSlowFenceHandler } from '../model/hasSlowFenceHandler.ts';
import { promotionEligibility } from './eligibility.ts';
import { pairOf, resourceFacts } from './facts.ts';
import { primariesOf } from './primaries.ts';

/** The managed resources of this kind: a promotable clone for each DRBD resource, and its volume groups where it is promoted. */
export function managed(index: DesignIndex, paths: PathContext): readonly ManagedResource[] {
  return [
    ...index.all(Resource).map((resource) => manageResource(resource, index)),
    ...index.all(Volume).flatMap((volume) => manageVolumeGroup(volume, paths, promotionNeeds(volume, index))),
  ];
}

/**
 * The promotable clone of a DRBD resource. Timeouts follow ocf_linbit_drbd(7), except for the monitors, which can take more than the advised 20 s
 * on a busy host. The monitor intervals differ, because Pacemaker identifies operations by name and interval.
 */
function manageResource(resource: Resource, index: DesignIndex): ManagedResource {
  const replicas = index.by(Replica, 'resourceId', resource.id);
  const primaryFirst = [...replicas].sort((a, b) => rankOf(a) - rankOf(b));
  const dual = resource.mode === 'dual-primary';
  // A promotion runs the fence handler, whose timeout is 90 s. It waits that long for a third host that Pacemaker does not know.
  const waitsForHandler =
    hasSlowFenceHandler(resource, index.design.targetOs) || (replicas.length > 2 && resource.fencing !== 'dont-care');
  return {
    id: managedIdOf(resource),
    agent: { standard: 'ocf', provider: 'linbit', type: 'drbd' },
    parameters: { drbd_resource: resource.resourceName },
    operations: [
      { name: 'start', interval: '0s', timeout: '240s' },
      { name: 'stop', interval: '0s', timeout: '100s' },
      { name: 'promote', interval: '0s', timeout: waitsForHandler ? '180s' : '90s' },
      { name: 'demote', interval: '0s', timeout: '90s' },
      { name: 'notify', interval: '0s', timeout: '90s' },
      { name: 'reload', interval: '0s', timeout: '30s' },
      { name: 'monitor', interval: '29s', timeout: '60s', role: 'Promoted' },
      { name: 'monitor', interval: '31s', timeout: '60s', role: 'Unpromoted' },
    ],
    form: { type: 'promotable', promotedMax: dual ? 2 : 1, cloneMax: replicas.length, interleave: true },
    serverIds: primaryFirst.map((replica) => replica.serverId),
    prefersFirst: false,
    needs: [],
    elementIds: [resource.id, ...replicas.map((replica) => replica.id)],
    title: resource.resourceName,
    storageQuorum: storageQuorumOf(resource, replicas.filter(({ role }) => role !== 'tie-breaker').length),
    whyStuck: (serverId, simulation) => whySuspended(resource, serverId, simulation),
    whyReset: (serverId, simulation) =>
      resource.onIoError === 'call-local-io-error' &&
      replicas.some((replica) => replica.serverId === serverId && replica.role !== 'tie-breaker') &&
      resourceFacts(simulation, resource.id)?.replicas[serverId]?.disk === 'Diskless'
        ? `The local-io-error handler of ${resource.resourceName} halts it.`
        : undefined,
    eligible: (serverId, simulation, ownIndex) => promotionEligibility(resource, serverId, simulation, ownIndex),
  };
}

/** A resource's quorum settings and peer timeout. A silent peer is detected after `timeout`, or after the next ping plus 0.5 s (drbd.conf(5), net). */
function storageQuorumOf(resource: Resource, disks: number): StorageQuorum {
  const { timeout = 60, pingInt = 10 } = resource;
  return {
    isOn: quorumPolicyOf(resource, disks) !== 'off',
    peerTimeout: { busy: timeout / 10, idle: pingInt + 0.5 },
  };
}

function rankOf(replica: Replica): number {
  return ['primary', 'secondary', 'tie-breaker'].indexOf(replica.role);
}

/**
 * Why a primary can no longer be stopped; undefined if it can. With resource-and-stonith, two disconnected primaries both suspend I/O and call the
 * fence-peer handler (drbd.conf(5), fencing). Only the first to place its constraint resumes; the simulation marks the other primary as outdated.
 */
function whySuspended(resource: Resource, serverId: ElementId, simulation: SimulationState): string | undefined {
  if (resource.mode !== 'dual-primary' || resource.fencing !== 'resource-and-stonith') return undefined;
  const facts = resourceFacts(simulation, resource.id);
  const primaries = primariesOf(resource, simulation);
  if (!primaries.includes(serverId) || facts?.replicas[serverId]?.disk !== 'Outdated') return undefined;
  const isCutOff = primaries.some(
    (peerId) => peerId !== serverId && !facts.connected.includes(pairOf(serverId, peerId)),
  );
  return isCutOff
    ? 'Both primaries suspend I/O and run the fence-peer handler, and either one can lose that race. I/O on the loser stays suspended, so its unmount times out.'
    : undefined;
}
