import { isA } from '#core/model/element.ts';
import type { ChangeContext, ChangePart, ElementChange } from '#kinds/contract/kindPlanner.ts';
import { Brick, GlusterVolume, Pool } from '../../model/elements.ts';
import { brickChangeSteps } from './brickChangeSteps.ts';
import { changesVolfileServers, editedFstabLines, volfileServerSteps } from './clientSteps.ts';
import { diskSteps } from './diskSteps.ts';
import { expectedVolume } from './expectedVolume.ts';
import functions from './gluster.sh?raw';
import { externalSteps } from './externalSteps.ts';
import { healthChecks } from './healthChecks.ts';
import { newBricksOf } from './layoutChange.ts';
import { detachStep, idsLeavingWith, leavingPeers } from './leavingPeers.ts';
import { optionSteps } from './optionSteps.ts';
import { GLUSTERD_FILE, newPeers, peerSteps } from './peerSteps.ts';
import { portSteps } from './portSteps.ts';
import { removeBrickSteps, removedBricks } from './removeBrickSteps.ts';
import { volumeChanges, type VolumeChange } from './volumeChange.ts';

const OPTION_FIELDS =
  /^(?:quorumType|quorumCount|serverQuorum|pingTimeout|selfHeal|favoriteChild|allow|reject|extraOptions|backupServers)$/;
const LAYOUT_FIELDS = /^(?:form|setSize|redundancy)$/;
/** The stages of the runbook that create bricks and volumes. */
const BRICK_STAGES = /^(?:filesystem|mount-bricks|gluster-volumes)$/;

/** Changed options, new and removed peers, new replicas, arbiters and sets, and replaced bricks. Any other change to a pool is manual. */
export function plan(context: ChangeContext): ChangePart {
  const { after } = context;
  const volumes = volumeChanges(context);
  const peers = newPeers(volumes, context);
  const leaving = leavingPeers(volumes, context);
  const leavingIds = new Set([
    ...leaving.flatMap((one) => idsLeavingWith(one, context)),
    ...volumes.flatMap((volume) => removedBricks(volume, context).map(({ brick }) => brick.id)),
  ]);
  const mayBeDeadIds = [
    ...new Set([...leaving.map(({ peer }) => peer.serverId), ...volumes.flatMap(vacatedServerIds)]),
  ];
  const bricks = volumes.flatMap(({ layout }) => (layout ? newBricksOf(layout) : []));
  const disks = diskSteps(bricks, context);
  const { hostIds } = after.deployment;
  const swappedIds = bricks.flatMap(({ site, brick }) => (site === 'swapped-disk' ? brick.id : []));
  const coversFstab = (hostId: string): boolean => {
    const lines = editedFstabLines(hostId, context);
    return (
      lines.length > 0 &&
      lines.every(
        (line) =>
          changesVolfileServers(line, volumes, context) || line.elementIds.some((id) => swappedIds.includes(id)),
      )
    );
  };
  const ownFiles = new Set([
    ...peers.map(({ peer }) => `hosts/${after.hostNames.get(peer.serverId)}${GLUSTERD_FILE}`),
    ...hostIds.filter(coversFstab).map((id) => `hosts/${after.hostNames.get(id)}/etc/fstab`),
  ]);
  return {
    steps: [
      ...peers.flatMap((peer) => peerSteps(peer, context)),
      ...(volumes.length > 0 ? portSteps(context) : []),
      ...externalSteps(context),
      ...disks.steps,
      ...volumes.flatMap((volume) => [
        ...optionSteps(volume),
        ...brickChangeSteps(volume, context),
        ...removeBrickSteps(volume, context),
      ]),
      ...hostIds.flatMap((id) => volfileServerSteps(id, volumes, context)),
      ...leaving.map((one) => detachStep(one, leaving, context)),
    ],
    expected: volumes.map((volume) => expectedVolume(volume, context)),
    health: volumes.flatMap((volume) => healthChecks(volume, mayBeDeadIds, context)),
    files: disks.files,
    ...(volumes.length > 0 && { functions }),
    caveats: peers.map(
      ({ peer }) =>
        `GlusterFS clients that are not in the design must be able to resolve and reach ${after.hostNames.get(peer.serverId)} before it gets a brick. It must also resolve and accept each peer whose address is unknown.`,
    ),
    handles: (change, field) =>
      (field === undefined && (leavingIds.has(change.id) || peers.some(({ peer }) => peer.id === change.id))) ||
      volumes.some((volume) => handles(volume, change, field)),
    handlesFile: (path) => ownFiles.has(path),
    handlesStep: ({ stage, elementIds }) => {
      const volumeIds = elementIds.flatMap(
        (id) => after.index.find(Brick, id)?.volumeId ?? after.index.find(GlusterVolume, id)?.id ?? [],
      );
      const isPlanned = (id: string): boolean => volumes.some(({ to, layout }) => layout && to.volume.id === id);
      return BRICK_STAGES.test(stage) && volumeIds.length > 0 && volumeIds.every(isPlanned);
    },
  };
}

/** The servers whose bricks of a volume all move to other servers. */
function vacatedServerIds({ to, layout }: VolumeChange): readonly string[] {
  return (layout?.replacements ?? [])
    .map(({ old }) => old.brick.serverId)
    .filter((id) => !to.sets.flat().some(({ brick }) => brick.serverId === id));
}

function handles({ from, to, layout }: VolumeChange, { id, before, after }: ElementChange, field = ''): boolean {
  const element = after ?? before;
  if (isA(Pool, element)) return id === to.volume.poolId && field === 'serverQuorumRatio';
  if (isA(GlusterVolume, element) && id === to.volume.id) {
    if (field === 'sharding') return from.volume.sharding !== 'on' && to.volume.sharding !== 'on';
    return OPTION_FIELDS.test(field) || (layout !== undefined && LAYOUT_FIELDS.test(field));
  }
  if (!layout || ![before, after].every((one) => !one || (isA(Brick, one) && one.volumeId === to.volume.id)))
    return false;
  // A brick on a new disk is created with all its settings. Other bricks keep their filesystem.
  const site = newBricksOf(layout).find(({ brick }) => brick.id === id)?.site;
  if (site !== undefined && site !== 'directory') return !field.includes('/');
  return /^(?:|position|serverId|backingId|path)$/.test(field) || (field === 'mountPoint' && site !== undefined);
}
