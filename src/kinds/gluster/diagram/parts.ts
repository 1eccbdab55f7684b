import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { RowState } from '#diagram/model/cardParts.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import {
  candidateServersOf,
  externalClientDetails,
  Disk,
  frameMembers,
  isConnected,
  isLayerShown,
  mayName,
  Mount,
  Server,
  sizeDetail,
  wiringOf,
} from '#kinds/common/index.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import { brickSetsOf, bricksOf, bricksPerSet, type BrickSet } from '../model/brickSets.ts';
import { GlusterVolume, Peer, Pool, type Brick } from '../model/elements.ts';
import { thinArbiterOf } from '../model/thinArbiter.ts';
import { usableSize } from '../model/usableSize.ts';
import { blameIn } from '../simulation/blame.ts';
import { stopsBricks } from '../simulation/serverQuorum.ts';
import { markBricks } from './markBricks.ts';

/** Draws a pool as a frame, and a volume as a card between its clients and the pool. Bricks appear as labels on their disks. */
export function diagram(context: DrawContext): readonly DiagramPart[] {
  const { index } = context;
  const serverRanks = new Map(index.all(Server).map((server, at) => [server.id, at]));
  return [
    ...index.all(Pool).map((pool) => poolFrame(pool, context)),
    ...index.all(GlusterVolume).flatMap((volume) => volumeParts(volume, serverRanks, context)),
  ];
}

/** Draws a pool as a frame around its peers. A pool without peers is drawn as a card instead, because a frame cannot be empty. */
function poolFrame({ id: elementId, name, order }: Pool, { index }: DrawContext): DiagramPart {
  const memberIds = index.by(Peer, 'poolId', elementId).map((peer) => peer.serverId);
  const title = /gluster/i.test(name) ? name : `GlusterFS pool ${name}`;
  const { around, holds, isSplit } = frameMembers(
    memberIds.flatMap((id) => index.find(Server, id) ?? []),
    index,
  );
  // Clients' arrows end at the pool, so it keeps its servers even if their racks then cannot be drawn.
  const docs = { group: 'pool', stem: 'gfs', inside: around ? [around.id] : [], ...(!isSplit && { holds }) } as const;
  const common = { elementId, name, title, layer: 'gluster-pools', docs } as const;
  return memberIds.length === 0
    ? { ...common, part: 'card', role: 'other', isGroup: true, icon: 'server', subtitles: ['no peers'], order }
    : { ...common, part: 'frame', role: 'group', memberIds };
}

function volumeParts(
  volume: GlusterVolume,
  serverRanks: ReadonlyMap<ElementId, number>,
  context: DrawContext,
): DiagramPart[] {
  const { index, paths, simulation } = context;
  const wiring = wiringOf(index, simulation);
  const networkId = index.find(Pool, volume.poolId)?.networkId;
  const sets = brickSetsOf(index, volume);
  const rowOf = (brick: Brick): ElementId => index.find(Disk, brick.backingId)?.id ?? brick.id;
  const isDown = ({ id, serverId, backingId }: Brick): boolean =>
    [id, serverId, backingId ?? id].some((one) => simulation.failed.has(one)) || stopsBricks(volume, serverId, wiring);

  const hasSetNumbers = volume.form === 'disperse' || (volume.form !== 'distribute' && sets.length > 1);
  const volumeName = mayName(volume.id, context) ? volume.volumeName : 'GlusterFS';
  const nameOf = (number: number): string => (hasSetNumbers ? `${volumeName}, set ${number}` : volumeName);
  const clientIds = index.by(Mount, 'sourceId', volume.id).flatMap(candidateServersOf);
  // As in the Kolab documentation, the lines show all of a pool's only volume if that is one plain replica set with outside clients.
  const isOptional =
    volume.form === 'replicate' &&
    sets.length === 1 &&
    new Set(sets[0]?.bricks.map(({ serverId }) => serverId)).size === volume.setSize &&
    index.by(GlusterVolume, 'poolId', volume.poolId).length === 1 &&
    clientIds.length > 0 &&
    !index.by(Peer, 'poolId', volume.poolId).some(({ serverId }) => clientIds.includes(serverId)) &&
    isLayerShown('gluster-pools', context) &&
    mayName(volume.poolId, context);
  const blamed = new Set(Object.values(blameIn(simulation)).flat());
  const brickParts = (brick: Brick, set: BrickSet, number: number): DiagramPart[] => {
    const name = nameOf(number);
    const healthy: RowState =
      brick === set.arbiter ? { word: 'arbiter', tone: 'standby' } : { word: 'brick', tone: 'active' };
    const running: RowState = blamed.has(brick.id) ? { word: 'outdated', tone: 'caution' } : healthy;
    const state: RowState = isDown(brick) ? { word: 'offline', tone: 'bad' } : running;
    const share = volume.form === 'distribute' ? `${volumeName}, part ${number} of ${sets.length}` : name;
    const description = [sets.length > 1 ? share : volumeName, describeShare(brick, set, volume)];
    const { id, serverId, backingId } = brick;
    if (rowOf(brick) !== id) {
      const docs = { description, isOptional };
      return [{ part: 'annotation', elementId: rowOf(brick), detail: name, state, alsoId: id, docs }];
    }
    const row = { elementId: id, cardId: serverId, section: 'disk', icon: 'disk', label: brick.name } as const;
    const use = { elementId: id, key: 'backing', from: id, serverId, meaning: 'use', heads: 'forward' } as const;
    return [
      { part: 'row', ...row, details: [name], state, docs: { description } },
      ...(backingId === undefined ? [] : [{ part: 'link', ...use, to: backingId, label: [] } as const]),
    ];
  };
  const isApart = (one: Brick, other: Brick): boolean =>
    isDown(one) || isDown(other) || !isConnected(wiring, one.serverId, other.serverId, networkId);
  const rankOf = (brick: Brick): number => serverRanks.get(brick.serverId) ?? 0;
  // Links the servers of a brick set in a chain, skipping failed servers so that it shows which servers still replicate.
  const setLinks = (set: BrickSet, number: number): DiagramPart[] => {
    const bricks = [...groupBy(set.bricks, (brick) => brick.serverId).values()]
      .map((own) => own.find((brick) => !isDown(brick)) ?? own[0])
      .sort((a, b) => rankOf(a) - rankOf(b));
    return bricks.slice(1).map((brick, at) => {
      const left = bricks.slice(0, at + 1).findLast((other) => !isApart(other, brick)) ?? bricks[at] ?? brick;
      return {
        part: 'link',
        elementId: brick.id,
        from: rowOf(left),
        to: rowOf(brick),
        meaning: 'replication',
        heads: 'both',
        label: [],
        detourLabel: nameOf(number),
        isCut: isApart(left, brick),
        docs: false,
      };
    });
  };
  // The docs style joins only neighbors, whatever has failed.
  const setArrows = ({ bricks, arbiter }: BrickSet, number: number): DiagramPart[] => {
    const chain = bricks.toSorted((a, b) => rankOf(a) - rankOf(b));
    return chain.slice(1).map((brick, at) => {
      const before = chain[at] ?? brick;
      const isArbiter = brick === arbiter || before === arbiter;
      return {
        part: 'arrow',
        elementId: brick.id,
        from: before.id,
        to: brick.id,
        subject: nameOf(number),
        set: { id: `${volume.id}~${number}`, isMesh: false },
        heads: isArbiter || volume.form === 'disperse' ? 'none' : 'both',
        meaning: 'replication',
        ...(isArbiter && { line: 'dashed' }),
        isCut: isApart(before, brick),
      };
    });
  };
  const description = describeType(volume, sets.length);
  const usable = sizeDetail(usableSize(volume, paths), context).map((size) => `${size} usable`);
  return [
    {
      part: 'card',
      elementId: volume.id,
      role: 'fabric',
      icon: 'export',
      name: volume.name,
      title: `Volume ${volume.volumeName}`,
      subtitles: [
        describeLayout(volume),
        ...(sets.length > 1 ? [countSets(volume, sets.length)] : []),
        ...usable,
        ...externalClientDetails(volume),
      ],
      order: volume.order,
      docs: { shape: 'volume', inside: [volume.poolId], description, isOptional },
    },
    ...sets.flatMap((set, at) => set.bricks.flatMap((brick) => brickParts(brick, set, at + 1))),
    ...sets.flatMap((set, at) => setLinks(set, at + 1)),
    ...(volume.form === 'distribute' ? [] : sets.flatMap((set, at) => setArrows(set, at + 1))),
    ...bricksOf(index, volume).map((brick): DiagramPart => ({
      part: 'link',
      elementId: volume.id,
      key: brick.id,
      from: volume.id,
      to: brick.serverId,
      meaning: 'path',
      heads: 'none',
      label: [],
      isCut: isDown(brick),
      docs: false,
    })),
    ...poolLink(volume, context),
    ...thinArbiterLink(volume, context),
    { part: 'stand-in', elementId: volume.id, drawnAs: volume.poolId },
    ...bricksOf(index, volume).flatMap(({ id, backingId }): DiagramPart[] =>
      backingId === undefined ? [] : [{ part: 'stand-in', elementId: id, drawnAs: backingId }],
    ),
    ...markBricks(volume, context),
  ];
}

/** The line from a volume to its pool, drawn only while the volume has no bricks to connect the two. */
function poolLink(volume: GlusterVolume, { index }: DrawContext): DiagramPart[] {
  if (bricksOf(index, volume).length > 0 || index.by(Peer, 'poolId', volume.poolId).length > 0) return [];
  const link = { part: 'link', elementId: volume.id, key: 'pool', from: volume.id, to: volume.poolId } as const;
  return [{ ...link, meaning: 'path', heads: 'none', label: ['no bricks'], docs: false }];
}

function thinArbiterLink(volume: GlusterVolume, { simulation }: DrawContext): DiagramPart[] {
  const to = thinArbiterOf(volume);
  if (to === undefined) return [];
  const link = { part: 'link', elementId: volume.id, key: 'thin-arbiter', from: volume.id, to } as const;
  const docs = { from: to, to: volume.poolId, label: 'thin arbiter' };
  return [{ ...link, meaning: 'vote', heads: 'none', label: [docs.label], isCut: simulation.failed.has(to), docs }];
}

/** What a brick holds of the files of its set. */
function describeShare(brick: Brick, { bricks, arbiter }: BrickSet, volume: GlusterVolume): string {
  const { form } = volume;
  if (brick === arbiter) return 'metadata only';
  if (form === 'distribute') return 'no other copy';
  const count = bricksPerSet(volume) - Number(form === 'arbiter');
  return `${form === 'disperse' ? 'fragment' : 'copy'} ${bricks.indexOf(brick) + 1} of ${count}`;
}

function describeType({ form, setSize, redundancy }: GlusterVolume, sets: number): string[] {
  if (form === 'distribute') return [`GlusterFS distributed over ${sets} ${sets === 1 ? 'brick' : 'bricks'}`];
  const type = {
    replicate: `replica ${setSize}`,
    arbiter: 'replica 2 + arbiter',
    'thin-arbiter': 'replica 2 + thin arbiter',
    disperse: `dispersed ${setSize - redundancy} + ${redundancy}`,
  }[form];
  return [`GlusterFS ${type}`, ...(sets > 1 ? [`files split over ${sets} sets`] : [])];
}

/** The layout in the words of `gluster volume create`. */
function describeLayout({ form, setSize, redundancy }: GlusterVolume): string {
  if (form === 'distribute') return 'distributed';
  if (form === 'thin-arbiter') return 'replica 2 thin-arbiter 1';
  if (form === 'arbiter') return 'replica 3 arbiter 1';
  return form === 'disperse' ? `disperse ${setSize} redundancy ${redundancy}` : `replica ${setSize}`;
}

function countSets({ form }: GlusterVolume, count: number): string {
  if (form === 'distribute') return `${count} bricks`;
  return `${count} ${form === 'disperse' ? 'disperse' : 'replica'} sets`;
}
