import { groupBy } from '#core/model/groupBy.ts';
import { detailOf, enclosing, type DrawnPart } from '#import/exported/drawnTopology.ts';
import type { TopologyImport } from '#import/exported/topologyImport.ts';
import { isOsDisk } from '#kinds/common/index.ts';
import type { GlusterVolume } from '../model/elements.ts';

type Layout = Pick<GlusterVolume, 'form' | 'setSize' | 'redundancy'>;

/** A volume in an exported diagram. Each brick is represented by its disk, or by a box of its own. */
export interface DrawnVolume extends Layout {
  /** Absent if only the bricks are drawn. */
  readonly card?: DrawnPart;
  /** The name on its bricks. */
  readonly volumeName?: string | undefined;
  readonly bricks: readonly DrawnPart[];
  readonly thinArbiter?: DrawnPart | undefined;
}

const MOST_PER_SET = 64;

/** Finds the volumes in a diagram: drawn as boxes, or implied by the edges between disks. */
export function findVolumes(context: TopologyImport): DrawnVolume[] {
  const disks = [...context.parts('disk'), ...context.parts('layer')].filter((part) => context.serverIdOf(part));
  // Releases up to 0.5.0 drew only a volume without clients, as a box that has only a name.
  const boxes = context.parts('volume').filter(({ details }) => details.length === 0);
  const cards = context.parts('volume').filter(({ details }) => details.length > 0);
  const carded = cards.map((card) => readCard(card, disks, context));
  const claimed = new Set(carded.flatMap(({ bricks }) => bricks));
  const replicated = inferReplicated(
    disks.filter((disk) => !claimed.has(disk)),
    context,
  );
  for (const brick of replicated.flatMap(({ bricks }) => bricks)) claimed.add(brick);
  const rest = disks.filter((disk) => !claimed.has(disk));
  for (const disk of rest.filter((one) => bricksOn(one).length > 0)) {
    context.builder.report(
      disk.place,
      'The disk holds a brick of a volume that is not drawn. The brick was not imported.',
    );
  }
  return [...carded, ...replicated.map((one) => withNameBox(one, boxes, context)), ...inferDistributed(rest, context)];
}

/** Gives a volume that no client mounts the only volume box of its pool. */
function withNameBox(volume: DrawnVolume, boxes: readonly DrawnPart[], { topology }: TopologyImport): DrawnVolume {
  const pools = volume.bricks.map((brick) => enclosing(brick, 'pool'));
  const [card, another] = boxes.filter((box) => pools.includes(enclosing(box, 'pool')));
  const isUsed = topology.links.some(
    ({ meaning, to }) => meaning === 'use' && (volume.bricks.includes(to) || pools.includes(to)),
  );
  return card && !another && !isUsed ? { ...volume, card } : volume;
}

interface DrawnBrick {
  readonly disk: DrawnPart;
  readonly volumeName: string;
  readonly set: number;
  /** Its place in its set. */
  readonly number: number;
}

/** A disk has two lines for each of its bricks: "gv0, set 1" and "copy 2 of 3". */
function bricksOn(disk: DrawnPart): DrawnBrick[] {
  return disk.details.flatMap((text, at) => {
    const share = /^(?:(?:copy|fragment) (\d+) of \d+|no other copy|metadata only)$/.exec(text);
    const [, volumeName = '', set = 1] =
      /^(.*?)(?:, (?:set|part) (\d+)(?: of \d+)?)?$/.exec(disk.details[at - 1] ?? '') ?? [];
    return share ? { disk, volumeName, set: Number(set), number: Number(share[1] ?? MOST_PER_SET) } : [];
  });
}

function readCard(card: DrawnPart, disks: readonly DrawnPart[], context: TopologyImport): DrawnVolume {
  const pool = enclosing(card, 'pool');
  const cards = context.parts('volume').filter((other) => enclosing(other, 'pool') === pool);
  const byName = groupBy(
    disks.filter((disk) => enclosing(disk, 'pool') === pool).flatMap(bricksOn),
    ({ volumeName }) => volumeName,
  );
  // The box has the display name of its volume, which can differ from the name on the bricks.
  const otherNames = [...byName.keys()].filter((name) => !cards.some((other) => other.name === name));
  const volumeName = byName.has(card.name)
    ? card.name
    : otherNames[cards.filter(({ name }) => !byName.has(name)).indexOf(card)];
  const own = (byName.get(volumeName ?? '') ?? []).toSorted((a, b) => a.set - b.set || a.number - b.number);
  const sets = [...groupBy(own, ({ set }) => set).values()].map((set) => set.map(({ disk }) => disk));
  const layout = readLayout(card, context);
  if (layout.form !== 'distribute') for (const set of sets) checkSet(set, card, layout, context);
  const line = layout.form === 'thin-arbiter' ? thinArbiterLine(pool, context) : undefined;
  if (line) context.take(line.link);
  // A set consists of consecutive bricks, so an incomplete set must not shift the bricks of other sets.
  const bricks = sets
    .toSorted((a, b) => Number(a.length !== layout.setSize) - Number(b.length !== layout.setSize))
    .flat();
  return { ...layout, card, volumeName, bricks, thinArbiter: line?.to };
}

function thinArbiterLine(
  pool: DrawnPart | undefined,
  { linksFrom }: TopologyImport,
): ReturnType<TopologyImport['linksFrom']>[number] | undefined {
  return pool && linksFrom(pool, 'line').find(({ link, to }) => link.label === 'thin arbiter' && to.role === 'server');
}

function readLayout(card: DrawnPart, { builder }: TopologyImport): Layout {
  const text = detailOf(card, /^GlusterFS (distributed .*|replica \d+.*|dispersed \d+ \+ \d+)$/);
  if (text === undefined)
    builder.report(card.place, 'The layout of the volume is not recognized. It was imported as distributed.');
  if (text === undefined || text.startsWith('distributed')) return { form: 'distribute', setSize: 1, redundancy: 0 };
  if (text.includes('thin arbiter')) return { form: 'thin-arbiter', setSize: 2, redundancy: 0 };
  if (text.includes('arbiter')) return { form: 'arbiter', setSize: 3, redundancy: 0 };
  const [size = 1, redundancy = 0] = text.match(/\d+/g)?.map(Number) ?? [];
  const setSize = Math.min(Math.max(size + redundancy, 1), MOST_PER_SET);
  return text.startsWith('replica')
    ? { form: 'replicate', setSize, redundancy: 0 }
    : { form: 'disperse', setSize, redundancy: Math.min(redundancy, 15) };
}

/** Reports a set whose disks disagree with the layout or with the edges between them. Only a set on neighboring servers has edges. */
function checkSet(set: readonly DrawnPart[], card: DrawnPart, { setSize }: Layout, context: TopologyImport): void {
  const { builder, parts } = context;
  if (set.length !== setSize)
    builder.report(
      card.place,
      `The layout needs ${setSize} bricks in a set, but the disks show a set of ${set.length}.`,
    );
  const reached = mirrorsOf(set[0] ?? card, (disk) => set.includes(disk), context);
  const places = set.map(({ within }) => parts('server').findIndex((server) => server === within[0]));
  if (new Set(places).size < set.length || Math.max(...places) - Math.min(...places) >= set.length) return;
  for (const { place } of set.filter((disk) => !reached.includes(disk)))
    builder.report(place, `No edge connects the brick to the rest of its set in ${card.name}. The labels were used.`);
}

/** `start` and the disks that edges connect to it. The edges are marked as imported. */
function mirrorsOf(start: DrawnPart, isAllowed: (disk: DrawnPart) => boolean, context: TopologyImport): DrawnPart[] {
  const found = new Set([start]);
  for (const disk of found) {
    for (const { link, to } of context.linksFrom(disk, 'mirror').filter((one) => isAllowed(one.to))) {
      context.take(link);
      found.add(to);
    }
  }
  return [...found];
}

function isArbiter({ details }: DrawnPart): boolean {
  return details.includes('arbiter');
}

function arbiterLast(set: readonly DrawnPart[]): DrawnPart[] {
  return set.toSorted((a, b) => Number(isArbiter(a)) - Number(isArbiter(b)));
}

/** Each chain of edges is a replica set, and the sets of one size in a pool are one volume. */
function inferReplicated(disks: readonly DrawnPart[], context: TopologyImport): DrawnVolume[] {
  const unused = new Set(disks);
  const edgesAt = (disk: DrawnPart) => context.linksFrom(disk, 'mirror');
  // Each brick points to the previous brick, so the first brick of a set has no outgoing edge.
  const rankOf = (disk: DrawnPart): number =>
    edgesAt(disk).length + (edgesAt(disk).some(({ link }) => link.from === disk) ? 0.5 : 0);
  const sets: DrawnPart[][] = [];
  for (const start of disks.filter((disk) => edgesAt(disk).length > 0).sort((a, b) => rankOf(a) - rankOf(b))) {
    if (!unused.has(start)) continue;
    const set = mirrorsOf(start, (disk) => unused.has(disk), context);
    for (const disk of set) unused.delete(disk);
    const isChain =
      set.every((disk) => edgesAt(disk).length <= 2) && new Set(set.map(context.serverIdOf)).size === set.length;
    if (!isChain)
      context.builder.report(
        start.place,
        `The edges between ${set.length} disks may represent several replica sets that share disks. They were read as one.`,
      );
    if (set.length > 1) sets.push(arbiterLast(set));
  }
  const poolOf = ([first]: readonly DrawnPart[]): DrawnPart | undefined => first && enclosing(first, 'pool');
  return [...groupBy(sets, poolOf)].flatMap(([pool, own]) => {
    const line = thinArbiterLine(pool, context);
    const keyOf = (set: readonly DrawnPart[]): string => `${set.length} ${set.some(isArbiter)}`;
    return [...groupBy(own, keyOf).values()].map((alike): DrawnVolume => {
      const [{ length }] = alike;
      const isThin = line !== undefined && length === 2;
      const form = isThin ? 'thin-arbiter' : length === 3 && alike[0].some(isArbiter) ? 'arbiter' : 'replicate';
      if (isThin) context.take(line.link);
      if (alike.length > 1)
        context.assume(
          `The graph does not show whether the ${alike.length} sets of ${length} bricks belong to one GlusterFS volume or to several. One was assumed.`,
        );
      if (form === 'replicate' && length > 2)
        context.assume(
          `The graph does not show whether a set of ${length} bricks has an arbiter or is dispersed. Replica ${length} was assumed.`,
        );
      return {
        form,
        setSize: Math.min(length, MOST_PER_SET),
        redundancy: 0,
        bricks: alike.flat(),
        thinArbiter: isThin ? line.to : undefined,
      };
    });
  });
}

/** A distributed volume has no edges between its bricks. It can only be detected by an arrow from another server to a brick. */
function inferDistributed(disks: readonly DrawnPart[], context: TopologyImport): DrawnVolume[] {
  const remote = context.topology.links.filter(
    ({ meaning, from, to }) =>
      meaning === 'use' && from.role === 'mount' && context.serverIdOf(from) !== context.serverIdOf(to),
  );
  const mounted = new Set(remote.map(({ to }) => to));
  const local = new Set(
    context.topology.links.filter(({ meaning, to }) => meaning === 'use' && !mounted.has(to)).map(({ to }) => to),
  );
  const candidates = disks.filter(
    (disk) => !isOsDisk({ label: disk.name }) && !local.has(disk) && (mounted.has(disk) || enclosing(disk, 'pool')),
  );
  return [...groupBy(candidates, (disk) => enclosing(disk, 'pool'))].flatMap(([pool, bricks]): DrawnVolume[] => {
    const { place } = pool ?? bricks[0];
    if (!bricks.some((disk) => mounted.has(disk))) {
      if (context.parts('volume').length === 0)
        context.builder.report(
          place,
          'The graph does not show whether the disks without edges hold bricks. They were imported as unused.',
        );
      return [];
    }
    context.builder.report(
      place,
      'A client mounts a disk that is in no replica set. A distributed volume on all such disks was assumed.',
    );
    return [{ form: 'distribute', setSize: 1, redundancy: 0, bricks }];
  });
}
