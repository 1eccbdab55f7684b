import { createDisjointSets, type DisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { DotAttributes } from '#formats/dot/dotAst.ts';
import { diagramTree, type DiagramTree } from '../model/diagramTree.ts';
import type { Picture, PictureBox, PictureFrame, PictureLine } from '../picture/picture.ts';
import type { DotNames } from './dotNames.ts';
import { rankOutline, type Span } from './rankOutline.ts';

/** A node of the graph: a box, or an invisible node, whose id is its DOT name. */
export interface PlannedNode {
  readonly id: string;
  readonly parentId: string | undefined;
  readonly rank: number;
  readonly box?: PictureBox;
  /** For an invisible node that fills a row of a machine, a box that a peer has in that row. */
  readonly like?: PictureBox | undefined;
  /** For a hub, its label and shape. */
  readonly attributes?: Readonly<Record<string, string>>;
  /** Graphviz cannot end an edge at a frame from the inside, so such an edge ends at this node. */
  readonly isBorder?: true;
}

/** An edge between two nodes. It is invisible unless it draws a line. */
export interface PlannedEdge {
  readonly tail: PlannedNode;
  readonly head: PlannedNode;
  readonly attributes: DotAttributes;
  readonly line?: PictureLine;
  /** It passes above other nodes of its rank. */
  readonly isArc?: boolean;
  /** It runs from the end of its line to the start. */
  readonly isTurned?: boolean;
}

/** A picture as Graphviz needs it: only nodes have ranks and edges, so every frame holds a node, and a machine one in its first and last rank. */
export interface Outline extends Picture, DiagramTree<PictureFrame, PictureBox> {
  /** In drawing order. */
  readonly nodes: readonly PlannedNode[];
  /** The outermost frames and boxes that lines connect, or that are peers. */
  readonly parts: DisjointSets;
  spanOf(id: string): Span;
  /** The nodes of a frame or of the whole graph, rank by rank. For a box, only itself. */
  rowsOf(id: string | undefined): readonly (readonly PlannedNode[])[];
  /** The node for the lines between a frame and its contents, if it has any. */
  borderOf(id: string): PlannedNode | undefined;
}

export function outlineOf(picture: Picture, names: DotNames): Outline {
  const tree = diagramTree(picture);
  const { boxesIn, groupsIn, groupOf, pathOf } = tree;
  const spanOf = rankOutline(picture);
  const bordered = new Set(
    picture.lines.flatMap(({ from, to }) =>
      [from, to].filter((id, at) => groupOf(id) && pathOf(at ? from : to).includes(id)),
    ),
  );
  const rowBoxes = new Map(
    picture.boxes.map((box) => [`${picture.peers.get(box.parentId)?.[0] ?? box.elementId} ${box.row}`, box]),
  );
  const borders = new Map<string, PlannedNode>();
  const visit = (parentId: string | undefined): PlannedNode[] => {
    const own = boxesIn(parentId).map((box) => ({ id: box.elementId, parentId, box, rank: spanOf(box.elementId)[0] }));
    const inner = groupsIn(parentId).flatMap(({ elementId }) => visit(elementId));
    if (parentId === undefined) return [...own.filter(isLeft), ...inner, ...own.filter((node) => !isLeft(node))];
    const [name, [top, bottom]] = [names.clusterOf(parentId), spanOf(parentId)];
    const ends = picture.peers.has(parentId) || own.length + inner.length === 0 ? [...new Set([top, bottom])] : [];
    const fillers = ends
      .filter((rank) => own.every((node) => node.rank !== rank))
      .map((rank) => ({
        id: `${name}~${rank === top ? 'top' : 'bottom'}`,
        parentId,
        rank,
        like: rowBoxes.get(`${picture.peers.get(parentId)?.[0]} ${rank - top}`),
      }));
    if (bordered.has(parentId)) borders.set(parentId, { id: `${name}~border`, parentId, rank: bottom, isBorder: true });
    return [...own, ...fillers, ...inner, ...(bordered.has(parentId) ? [borders.get(parentId) ?? []].flat() : [])];
  };
  const nodes = visit(undefined);
  const places = nodes.flatMap((node) =>
    [node.id, ...(node.parentId === undefined ? [] : pathOf(node.parentId)), undefined].map((id) => ({ id, node })),
  );
  const rows = new Map(
    [...groupBy(places, ({ id }) => id)].map(([id, own]) => {
      const byRank = groupBy(
        own.map(({ node }) => node),
        ({ rank }) => rank,
      );
      return [id, [...byRank.values()].sort(([a], [b]) => a.rank - b.rank)];
    }),
  );
  const parts = createDisjointSets();
  const join = (one: string, other: string): void =>
    parts.join(pathOf(one).at(-1) ?? one, pathOf(other).at(-1) ?? other);
  for (const { from, to } of picture.lines) join(from, to);
  for (const [id = '', [first]] of picture.peers) join(first, id);
  return {
    ...picture,
    ...tree,
    nodes,
    parts,
    spanOf,
    rowsOf: (id) => rows.get(id) ?? [],
    borderOf: (id) => borders.get(id),
  };
}

function isLeft({ box }: PlannedNode): boolean {
  return box?.beside?.side === 'left';
}

/** An edge that keeps two nodes at their distance in ranks. Within a rank, it also keeps them in this order. */
export function tie(one: PlannedNode, other: PlannedNode, ...more: DotAttributes): PlannedEdge {
  const [tail, head] = one.rank <= other.rank ? [one, other] : [other, one];
  const length = head.rank - tail.rank;
  return { tail, head, attributes: length === 1 ? more : [['minlen', String(length)], ...more] };
}

export function neighbors<Item>(items: readonly Item[]): (readonly [Item, Item])[] {
  return items.slice(1).map((item, at) => [items[at] ?? item, item]);
}
