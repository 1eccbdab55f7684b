import type { Assumptions } from '#core/model/assumptions.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import { worstOf } from '#core/resilience/serviceStatus.ts';
import { fail, succeed } from '#core/result.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Address, ANY_CLIENT, candidateServersOf, isConnected, Mount, Network, wiringOf } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type {
  AssumedConnection,
  CapacityFigures,
  DataStatus,
  Estimate,
  KindResilience,
  Recovery,
  ServedStorage,
} from '#kinds/contract/kindResilience.ts';
import { brickSetsOf, bricksOf, type BrickSet } from '../model/brickSets.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../model/elements.ts';
import { TCP_TIMEOUT } from '../model/timeouts.ts';
import { usableSize } from '../model/usableSize.ts';
import { blameIn, isSplitBrain, healSourcesAmong } from '../simulation/blame.ts';
import { clientQuorum } from '../simulation/clientQuorum.ts';
import { hasServerQuorum } from '../simulation/serverQuorum.ts';
import { bricksUp } from '../simulation/setAccess.ts';
import { remedies } from './remedies.ts';

export const resilience: KindResilience = {
  remedies,
  volumeTraits: (element) => {
    if (isA(GlusterVolume, element)) return { volumeName: element.volumeName !== '' };
    return isA(Brick, element) ? { path: 0, mountPoint: 0 } : undefined;
  },
  serversAffected: (before, after) =>
    after.index.all(Peer).flatMap(({ poolId, serverId }) => {
      const [was, is] = [before, after].map((view) =>
        hasServerQuorum(poolId, serverId, wiringOf(view.index, view.simulation)),
      );
      return was === is ? [] : serverId;
    }),
  componentClass: () => undefined,
  assumedConnection: (element, index) => (isA(Pool, element) ? assumedConnection(element, index) : undefined),
  servedStorage: (element, paths) => (isA(GlusterVolume, element) ? servedVolume(element, paths) : undefined),
  dataStatus: (storage, view, statusOf) =>
    isA(GlusterVolume, storage)
      ? (worstOf(brickSetsOf(view.index, storage).map((set) => setStatus(storage, set, view, statusOf))) as DataStatus)
      : undefined,
  recoveryPhases,
  isUnfenced: writesWithMinority,
  capacity: (element, paths, assumptions) =>
    isA(GlusterVolume, element) ? capacityOf(element, paths, assumptions) : undefined,
  describeDivision,
};

/** Without a network, the servers of a pool use any that they share. Only one without addresses is taken as connected. */
function assumedConnection({ id, networkId }: Pool, index: DesignIndex): AssumedConnection | undefined {
  const serverIds = [
    ...index.by(Peer, 'poolId', id).map(({ serverId }) => serverId),
    ...index
      .by(GlusterVolume, 'poolId', id)
      .flatMap((volume) => [
        ...[volume.thinArbiterId ?? []].flat(),
        ...index.by(Mount, 'sourceId', volume.id).flatMap(candidateServersOf),
      ]),
  ];
  if (networkId !== undefined || serverIds.every((one) => index.by(Address, 'serverId', one).length > 0))
    return undefined;
  return { serverIds, networkIds: [], purpose: 'storage', fieldsFor: (implied) => ({ networkId: implied }) };
}

function servedVolume(volume: GlusterVolume, { index }: PathContext): ServedStorage {
  const serverIds = [...new Set(bricksOf(index, volume).map(({ serverId }) => serverId))];
  return {
    access: 'network',
    serverIds,
    hostsIn: (view) =>
      view.offerOf(volume.id, ANY_CLIENT).access === 'none'
        ? []
        : serverIds.filter((id) => !view.simulation.failed.has(id)),
    userIn: () => ANY_CLIENT,
  };
}

function setStatus(
  volume: GlusterVolume,
  set: BrickSet,
  view: ViewContext,
  statusOf: (id: ElementId) => DataStatus,
): DataStatus {
  const blame = blameIn(view.simulation);
  if (isSplitBrain(volume, set, { up: set.bricks, blame })) return 'split-brain';
  const current = healSourcesAmong(set, set.bricks, blame).filter(({ id }) => statusOf(id) !== 'data-lost');
  if (current.length < neededBricks(volume, set)) return 'data-lost';
  const isComplete = set.bricks.every(({ id, serverId }) => view.offerOf(id, serverId).access === 'read-write');
  return isComplete && set.bricks.every(({ id }) => (blame[id] ?? []).length === 0) ? 'available' : 'degraded';
}

function neededBricks({ form, redundancy }: GlusterVolume, { bricks }: BrickSet): number {
  return form === 'disperse' ? Math.max(1, bricks.length - redundancy) : 1;
}

function describeDivision({ index, simulation }: ViewContext): readonly string[] {
  const blame = blameIn(simulation);
  return index.all(GlusterVolume).flatMap((volume) =>
    brickSetsOf(index, volume)
      .filter((set) => isSplitBrain(volume, set, { up: set.bricks, blame }))
      .flatMap((set) => set.bricks.filter((brick) => brick !== set.arbiter))
      .map(
        ({ serverId }) =>
          `If the copy of ${volume.name} on ${formatName(index, serverId)} is kept, changes that the other bricks made to the same files are lost.`,
      ),
  );
}

/** The time that a client stalls when a brick's server goes silent. A brick process that exits closes its connection at once. */
/** True if a client goes on writing to a minority of three or more replicas. It cannot know that no other client writes to the rest. */
function writesWithMinority({ subject, after, serverId }: Recovery): boolean {
  return subject.stack.some(
    (volume) =>
      isA(GlusterVolume, volume) &&
      after.simulation.effects['risks-split-brain'].has(volume.id) &&
      brickSetsOf(after.index, volume).some(
        (set) => !clientQuorum({ ...volume, quorumType: 'auto' }, set, bricksUp(volume, set, serverId, after)).held,
      ),
  );
}

function recoveryPhases({ subject, before, after, serverId }: Recovery): readonly RecoveryPhase[] {
  const { index } = after;
  return subject.stack.flatMap((volume): RecoveryPhase[] => {
    if (!isA(GlusterVolume, volume)) return [];
    const networkId = index.find(Pool, volume.poolId)?.networkId;
    const reaches = ({ simulation }: ViewContext, id: ElementId): boolean =>
      isConnected(wiringOf(index, simulation), serverId, id, networkId);
    if (!bricksOf(index, volume).some((brick) => reaches(before, brick.serverId) && !reaches(after, brick.serverId)))
      return [];
    return volume.pingTimeout === 0
      ? [{ phase: 'stall', seconds: TCP_TIMEOUT, basis: 'the TCP timeout, because network.ping-timeout is disabled' }]
      : [{ phase: 'stall', seconds: volume.pingTimeout, basis: 'GlusterFS network.ping-timeout' }];
  });
}

function capacityOf(volume: GlusterVolume, paths: PathContext, { resyncPercent }: Assumptions): CapacityFigures {
  const { index, sizeOf } = paths;
  const sizes = bricksOf(index, volume).map(({ backingId }) => sizeOf(backingId));
  const known = sizes.filter((size) => size !== undefined);
  const usable = usableSize(volume, paths);
  const speed = index.find(Network, index.find(Pool, volume.poolId)?.networkId)?.speed;
  const resync = (): Estimate => {
    if (volume.form === 'distribute') return fail('The volume has no redundancy.');
    if (usable === undefined) return fail('The usable size is not known.');
    if (!speed || resyncPercent === 0) return fail('The speed of the storage network is not specified.');
    // A dispersed brick is rebuilt from all data fragments, so a heal reads the whole set's data, as with replication.
    return succeed(usable / brickSetsOf(index, volume).length / (((speed * 1e6) / 8) * (resyncPercent / 100)));
  };
  return {
    rawBytes:
      known.length === sizes.length
        ? succeed(known.reduce((a, b) => a + b, 0))
        : fail('The size of a brick is not known.'),
    usableBytes:
      usable === undefined ? fail('A set is incomplete, or the size of a brick is not known.') : succeed(usable),
    resyncSeconds: resync(),
  };
}
