import type { ConfigFragment, ConfigLine } from '#bundle/files/configFragment.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { FSTAB_ORDER } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { bricksPerSet } from '../../model/brickSets.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../model/elements.ts';
import { thinArbiterHosts } from '../../model/thinArbiter.ts';
import { brickPlaces, hasOwnMount } from './brickPlaces.ts';
import { clientsScript } from './clientsScript.ts';
import { glusterdVol } from './glusterdVol.ts';
import { brickFstabLine, prepareScript } from './prepareScript.ts';
import { setupScript } from './setupScript.ts';
import { THIN_ARBITER_UNIT, thinArbiterUnit } from './thinArbiterUnit.ts';
import { planVolume, type VolumePlan } from './volumePlan.ts';

/**
 * The files that create the bricks, the pool, its volumes and the client mounts.
 *
 * @throws ConfigProblem for a volume that glusterd would reject.
 */
export function configs(context: ViewContext): readonly ConfigFragment[] {
  const { index } = context;
  const hostIds = [...new Set(index.all(Brick).map((brick) => brick.serverId))];
  const clients = clientsScript(context);
  return [
    ...hostIds.flatMap((hostId) => brickFiles(hostId, context)),
    ...onePerKey(index.all(Peer), (peer) => peer.serverId).map((peer): ConfigFragment => ({
      hostId: peer.serverId,
      path: 'etc/glusterfs/glusterd.vol',
      exclusive: true,
      lines: glusterdVol(peer, index.find(Pool, peer.poolId)),
    })),
    ...onePerKey(index.all(GlusterVolume), (volume) => volume.volumeName).flatMap((volume) =>
      volumeFiles(volume, context),
    ),
    ...[...thinArbiterHosts(index)].map(([hostId, volumes]): ConfigFragment => ({
      hostId,
      path: `etc/systemd/system/${THIN_ARBITER_UNIT}.service`,
      exclusive: true,
      lines: thinArbiterUnit(volumes),
    })),
    ...(clients.length > 0 ? [script('gluster/clients.sh', clients)] : []),
  ];
}

function brickFiles(hostId: string, { index, paths }: ViewContext): readonly ConfigFragment[] {
  const places = brickPlaces(hostId, index, paths);
  return [
    { hostId, path: 'etc/fstab', order: FSTAB_ORDER.local, lines: places.filter(hasOwnMount).map(brickFstabLine) },
    { hostId, ...script('gluster-prepare.sh', prepareScript(places, hostId)) },
  ];
}

function volumeFiles(volume: GlusterVolume, { index }: ViewContext): readonly ConfigFragment[] {
  const plan = planVolume(volume, index);
  const name = `gluster/setup-${volume.volumeName}`;
  return [
    script(`${name}.sh`, setupScript(plan)),
    { path: `${name}.assert`, exclusive: true, lines: setupAsserts(plan) },
  ];
}

function script(path: string, lines: ConfigFragment['lines']): ConfigFragment {
  return { path, exclusive: true, executable: true, lines };
}

/** Keeps the first item for each key. File names come from values that can repeat in an unfinished design. */
function onePerKey<T>(items: readonly T[], key: (item: T) => string): readonly T[] {
  return [...groupBy(items, key).values()].map(([first]) => first);
}

/**
 * The expected output of `gluster volume info --xml` after setup, one `volume:element=value` per line. Volume options
 * have the prefix `option.`.
 */
function setupAsserts({ volume, bricks, options }: VolumePlan): readonly ConfigLine[] {
  const counts: Record<string, number> = { brickCount: bricks.length };
  if (volume.form !== 'distribute' && volume.form !== 'disperse') counts['replicaCount'] = bricksPerSet(volume);
  if (volume.form === 'arbiter') counts['arbiterCount'] = 1;
  if (volume.form === 'disperse') {
    counts['disperseCount'] = volume.setSize;
    counts['redundancyCount'] = volume.redundancy;
  }
  const asserts = [
    volume.started === 'no' ? 'statusStr=Created' : 'statusStr=Started',
    ...Object.entries(counts).map(([element, count]) => `${element}=${count}`),
    ...Object.entries(options).map(([option, value]) => `option.${option}=${value}`),
  ];
  return asserts.map((text) => ({ text: `${volume.volumeName}:${text}`, elementIds: [volume.id] }));
}
