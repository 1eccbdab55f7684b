import { memoize } from '#core/lazy.ts';
import type { Arrangement, EdgeEnd } from '../../cards/arrangement.ts';
import { PORT_PITCH } from '../lanes.ts';
import { labelWidth, withWrappedLabel } from '../lineLabels.ts';
import { blockNodes, LABEL_LINE_HEIGHT, waypointSize, type Chain, type TierNode } from '../tierGraph.ts';
import { findBundles } from './findBundles.ts';
import { orderRanks, type OrderedNode } from './orderRanks.ts';
import { planRanks, type Path, type PlannedEdge, type PlannedRegion, type RankPlan } from './planRanks.ts';
import { findSideLinks, type SideLink } from './sideLinks.ts';
import { typesetTitle } from '../typesetTitle.ts';

/** The graph of a sketch. The order within its ranks is fixed, because each region must be one rectangle. */
export interface SketchGraph {
  /** The nodes of each rank from left to right, from the top rank down. */
  readonly rows: readonly (readonly TierNode[])[];
  readonly nodes: readonly TierNode[];
  readonly chains: readonly Chain[];
  readonly sideLinks: readonly SideLink[];
  /** Outer regions come first. */
  readonly regions: readonly PlannedRegion[];
}

export const sketchGraph: (part: Arrangement) => SketchGraph = memoize(buildGraph);

const TITLE_HEIGHT = 26;

/** The nodes so far, with the regions around each. */
interface Draft {
  readonly plan: RankPlan;
  readonly ranks: readonly number[];
  readonly blocks: ReadonlyMap<string, TierNode>;
  readonly paths: ReadonlyMap<TierNode, Path>;
  add(node: TierNode, path: Path): TierNode;
}

function buildGraph({ blocks, edges }: Arrangement): SketchGraph {
  const plan = planRanks(
    blocks,
    edges.map((edge) => ({ ...edge, link: withWrappedLabel(edge.link) })),
  );
  const regions = [...plan.regions.values()];
  const trunks = findBundles(plan);
  const separate = plan.edges.filter((edge) => !trunks.has(edge));
  const ends = blockNodes(
    blocks.map((block) => ({ ...block, rank: plan.rangeOf(block.id).first })),
    separate.flatMap(({ edge, turns }) => (turns ? [] : [edge.lower])),
    plan.edges.flatMap(({ edge, turns }) => (turns ? [edge.upper, edge.lower] : [edge.upper])),
  );
  const used = [
    ...[...ends.values()].map((node) => node.rank),
    ...regions.flatMap(({ first, titleRank, last }) => [first, titleRank, last]),
    ...plan.edges.filter(({ edge, turns }) => turns || edge.link.label.length > 0).map(({ rank }) => rank),
  ];
  const paths = new Map<TierNode, Path>();
  const draft: Draft = {
    plan,
    ranks: [...new Set(used)].sort((a, b) => a - b),
    blocks: ends,
    paths,
    add: (node, path) => {
      paths.set(node, path);
      return node;
    },
  };
  for (const [id, node] of ends) draft.add(node, plan.pathTo(id));
  const sides = regions.flatMap((region) => addRegion(region, draft));
  const chainsOf = new Map(separate.map((edge) => [edge, addEdge(edge, draft)]));
  for (const [edge, trunk] of trunks) {
    const bundle = chainsOf.get(trunk) ?? [];
    bundle.push(...addBranch(edge, bundle, draft));
  }
  const chains = [...chainsOf.values()].flat();

  const places = new Map(
    blocks.flatMap(({ id, regions: [outer], cards }) => [id, outer?.id].map((one) => [one, cards[0].position?.x])),
  );
  const ordered = [...paths].map(([node, path]): OrderedNode => ({
    node,
    path,
    place: places.get(path[0]?.id ?? node.id),
  }));
  const rows = orderRanks(ordered, chains, sides);
  const sideLinks = findSideLinks(rows, chains);
  const replaced = new Set(sideLinks.map(({ link }) => link));
  const isReplaced = ({ edge }: Chain): boolean => replaced.has(edge.link);
  const dropped = new Set(chains.filter(isReplaced).flatMap(({ nodes }) => nodes.slice(1)));
  const kept = rows.map((row) => row.filter((node) => !dropped.has(node))).filter((row) => row.length > 0);
  return { rows: kept, nodes: kept.flat(), chains: chains.filter((chain) => !isReplaced(chain)), sideLinks, regions };
}

/** Adds the title of a region, and a node for each of its sides in each of its ranks. Returns the nodes of the sides. */
function addRegion(
  { outline: region, path, titleRank, first, last }: PlannedRegion,
  { ranks, add }: Draft,
): TierNode[][] {
  const title = typesetTitle(region);
  const width = 12 * Math.ceil((title.width + 1) / 12);
  const height = title.lines.length === 0 ? 8 : TITLE_HEIGHT + title.extraHeight;
  add({ kind: 'title', id: `${region.id}~~title`, rank: titleRank, width, height, region }, path);
  const own = ranks.filter((rank) => first <= rank && rank <= last);
  return (['left', 'right'] as const).map((kind) =>
    own.map((rank, at) => add({ kind, id: `${region.id}~~${kind}${at}`, rank, width: 2, height: 0, region }, path)),
  );
}

function addEdge(planned: PlannedEdge, draft: Draft): Chain[] {
  const { edge, common, turns, rank } = planned;
  const { id, label } = edge.link;
  if (!turns) {
    const [upper, lower] = [
      addEnd(edge.upper, 'last', `${id}~~start`, draft),
      addEnd(edge.lower, 'first', `${id}~~end`, draft),
    ];
    const leg = { id, ends: [edge.upper, edge.lower], upper, lower };
    return [{ edge, nodes: addWaypoints(planned, leg, draft) }];
  }
  const size = { width: Math.max(2 * PORT_PITCH, labelWidth(label)), height: 4 + label.length * LABEL_LINE_HEIGHT };
  const lower = draft.add({ kind: 'turn', id: `${id}~~turn`, rank, ...size }, common);
  return [edge.upper, edge.lower].map((end, at) => {
    const leg = { id: `${id}~~${at}`, ends: [end], upper: addEnd(end, 'last', `${id}~~start${at}`, draft), lower };
    return { edge: { ...edge, upper: end }, nodes: addWaypoints(planned, leg, draft) };
  });
}

/** Adds an edge that joins a chain of its bundle, at the highest node that is in the same region as the edge would be. */
function addBranch(planned: PlannedEdge, bundle: readonly Chain[], draft: Draft): Chain[] {
  const { edge, common } = planned;
  const [ends, upper] = [[edge.upper, edge.lower], addEnd(edge.upper, 'last', `${edge.link.id}~~start`, draft)];
  const isOnTheWay = (node: TierNode): boolean =>
    node.rank > (upper?.rank ?? 0) &&
    draft.paths.get(node)?.at(-1) === pathAt(node.rank, ends, common, draft.plan).at(-1);
  const joints = bundle.flatMap((trunk, at) => {
    const lower = trunk.nodes.slice(1).find(isOnTheWay) ?? (at === 0 ? trunk.nodes.at(-1) : undefined);
    return lower ? [{ trunk, lower }] : [];
  });
  return joints
    .sort((a, b) => a.lower.rank - b.lower.rank)
    .slice(0, 1)
    .map(({ trunk, lower }) => ({
      edge,
      trunk,
      nodes: addWaypoints(planned, { id: edge.link.id, ends, upper, lower }, draft),
    }));
}

/** The node at which an edge ends: its block, or a new gate in the border of its region. */
function addEnd(
  { blockId }: EdgeEnd,
  side: 'first' | 'last',
  id: string,
  { plan, blocks, add }: Draft,
): TierNode | undefined {
  const region = plan.regions.get(blockId);
  if (!region) return blocks.get(blockId);
  return add({ kind: 'gate', id, rank: region[side], width: 2, height: 0, region: region.outline }, region.path);
}

/** A part of an edge that runs downward. */
interface Leg {
  readonly id: string;
  /** The ends of the edge that the leg has. */
  readonly ends: readonly EdgeEnd[];
  readonly upper: TierNode | undefined;
  readonly lower: TierNode | undefined;
}

/** Adds a waypoint in each rank that a leg passes, and returns all its nodes. */
function addWaypoints(
  { edge, common, rank: labelRank }: PlannedEdge,
  { id, ends, upper, lower }: Leg,
  draft: Draft,
): TierNode[] {
  if (!upper || !lower) return [];
  const waypoints = draft.ranks
    .filter((rank) => upper.rank < rank && rank < lower.rank)
    .map((rank, at) => {
      const label = rank === labelRank ? edge.link.label : [];
      const waypoint = { id: `${id}~~${at}`, rank, hasLabel: label.length > 0, ...waypointSize(label) };
      return draft.add({ kind: 'waypoint', ...waypoint }, pathAt(rank, ends, common, draft.plan));
    });
  return [upper, ...waypoints, lower];
}

/** The regions around an edge in a rank. It stays in the regions of its ends for as long as they last. */
function pathAt(rank: number, ends: readonly EdgeEnd[], common: Path, { pathTo, rangeOf }: RankPlan): Path {
  const paths = ends.map(({ blockId }) =>
    pathTo(blockId).filter(({ id }) => rangeOf(id).first <= rank && rank <= rangeOf(id).last),
  );
  return paths.find((path) => path.length > common.length) ?? common;
}
