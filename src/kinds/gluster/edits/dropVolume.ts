import { inSequence, type Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import {
  Disk,
  type Network,
  Server,
  Service,
  Site,
  findOrAddMatchingDisk,
  freeDataDisks,
  realNetworks,
  sharedNetworks,
  provideStorage,
  serversAt,
  whyDiskIsTaken,
} from '#kinds/common/index.ts';
import { addingMissing, laterStep } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Peer, Pool } from '../model/elements.ts';
import { dropBrick } from './newBricks.ts';
import { addBrick, addGlusterVolume, addPool, fillBrickSet } from './volumes.ts';

const SET_SIZE = 3;

/** A pool or its peer gets another volume. Idle servers with data disks become a pool, and other servers its clients. */
export function dropVolume(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  const pool = index.find(Pool, index.by(Peer, 'serverId', target?.id ?? '')[0]?.poolId ?? target?.id);
  if (pool) return addVolumeTo(pool, index);
  const [disk] = isA(Server, target) ? freeDataDisks(index, target.id) : [];
  if (disk) return allow(`Add a GlusterFS pool with a brick on ${target?.name}`, poolOf([disk], index));
  if (target && !isA(Site, target))
    return serversAt(target, context).length > 0 ? addFilledPool(target, context) : undefined;
  const disks = idleDisks(target, context);
  const label = `Add a GlusterFS pool of ${formatNames(disks.flatMap(({ serverId }) => index.get(serverId) ?? []))}`;
  return choiceOf([
    disks.length > 0 ? addingMissing(label, poolOf(disks, index)) : undefined,
    addFilledPool(target, context),
    target ? undefined : allow('Add an empty GlusterFS pool with a volume', poolOf([], index)),
  ]);
}

/** The volume gets a brick on each peer, in whole sets of three. A peer without a free data disk gets one. */
function addVolumeTo(pool: Pool, index: DesignIndex): Verdict {
  const peerIds = index.by(Peer, 'poolId', pool.id).map(({ serverId }) => serverId);
  const serverIds = peerIds.slice(0, Math.max(SET_SIZE, peerIds.length - (peerIds.length % SET_SIZE)));
  return allow(
    `Add a volume to ${pool.name}`,
    buildEdit(index.catalog, (builder) => {
      const volume = addGlusterVolume(builder, pool.id);
      let model: Disk | undefined;
      for (const serverId of serverIds) {
        const disk = findOrAddMatchingDisk(builder, model, serverId);
        model ??= disk;
        addBrick(builder, volume.id, disk);
      }
    }),
  );
}

/** The first brick of a design comes with its pool and volume. */
export function dropFirstBrick(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (target && !isA(Server, target) && !isA(Disk, target) && !isA(Pool, target)) return undefined;
  const why = isA(Disk, target) ? whyDiskIsTaken(index, target) : undefined;
  if (why !== undefined) return refuse(why);
  const pool = isA(Pool, target) ? target : index.all(Pool)[0];
  return addingMissing(
    'Add a GlusterFS volume with a brick',
    inSequence([
      buildEdit(index.catalog, (builder) => addGlusterVolume(builder, (pool ?? addPool(builder)).id)),
      laterStep(context, (later) => dropBrick(target, later.index)),
    ]),
  );
}

function poolOf(disks: readonly Disk[], { catalog }: DesignIndex): Edit {
  return buildEdit(catalog, (builder) => {
    const { id } = addGlusterVolume(builder, addPool(builder, sharedNetworkOf(disks, builder.index)).id);
    for (const disk of disks) addBrick(builder, id, disk);
  });
}

/** A pool uses a network that its servers all have, rather than invented addresses. One server of a sketch shares none yet. */
function sharedNetworkOf(disks: readonly Disk[], index: DesignIndex): Network | undefined {
  const serverIds = disks.map(({ serverId }) => serverId);
  return (disks.length > 1 ? sharedNetworks : realNetworks)(index, 'storage', serverIds)[0];
}

/** A free disk of each idle server, in whole sets. Neighbors in the list are in different locations, so that a set spans them. */
function idleDisks(site: Site | undefined, { index, managers }: EditContext): readonly Disk[] {
  const idle = index
    .all(Server)
    .filter(
      ({ id }) =>
        !managerOn(id, managers) &&
        index.by(Peer, 'serverId', id).length + index.by(Service, 'serverId', id).length === 0 &&
        freeDataDisks(index, id).length > 0 &&
        (!site || ancestorsOf(index, id).includes(site)),
    );
  return [...groupBy(idle, ({ siteId }) => siteId).values()]
    .flatMap((servers) => [...servers.entries()])
    .sort(([a], [b]) => a - b)
    .flatMap(([, { id }]) => freeDataDisks(index, id).slice(0, 1))
    .slice(0, idle.length - (idle.length % SET_SIZE));
}

function addFilledPool(target: ElementBase | undefined, context: EditContext): Verdict {
  const isPlace = isA(Site, target);
  return addingMissing(
    `Add a GlusterFS pool of three new servers${target ? ` ${isPlace ? 'in' : 'for'} ${target.name}` : ''}`,
    (design, newId) => {
      let [poolId, volumeId] = ['', ''];
      const add = buildEdit(context.index.catalog, (builder) => {
        poolId = addPool(builder).id;
        volumeId = addGlusterVolume(builder, poolId).id;
        fillBrickSet(builder, volumeId, { count: SET_SIZE });
      });
      const use = laterStep(context, (later) =>
        isPlace ? later.drop({ move: poolId }, target.id) : target && provideStorage(volumeId, target, later),
      );
      return inSequence([add, use])(design, newId);
    },
  );
}
