import { groupBy } from '#core/model/groupBy.ts';
import type { DotAttributes } from '#formats/dot/dotAst.ts';
import type { DotNames } from './dotNames.ts';
import type { PlannedEdge, PlannedNode } from './dotPlan.ts';
import type { Outline } from './outline.ts';
import type { Span } from './rankOutline.ts';

export interface RankedNode extends PlannedNode {
  readonly rank: number;
}

export interface RankedOutline extends Outline {
  /** The leaves, and invisible nodes that make a machine as tall as its peers. */
  readonly nodes: readonly RankedNode[];
  spanOf(id: string): Span;
  /** The nodes of a frame or of the whole graph, rank by rank. For a leaf, only itself. */
  rowsOf(id: string | undefined): readonly (readonly RankedNode[])[];
}

export function withRanks(outline: Outline, spanOf: (id: string) => Span, names: DotNames): RankedOutline {
  const { leaves, machineOf, pathOf } = outline;
  const ranked = leaves.map((leaf): RankedNode => ({ ...leaf, rank: spanOf(leaf.id)[0] }));
  const nodes = [...groupBy(ranked, ({ id }) => machineOf(id) ?? id)].flatMap(([parentId, own]) => {
    const missing = [...new Set(spanOf(parentId))].filter((rank) => own.every((leaf) => leaf.rank !== rank));
    const nameAt = (rank: number): string => `${names.clusterOf(parentId)}~${rank < own[0].rank ? 'top' : 'bottom'}`;
    return [...own, ...missing.map((rank) => ({ id: nameAt(rank), parentId, rank }))];
  });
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
  return { ...outline, nodes, spanOf, rowsOf: (id) => rows.get(id) ?? [] };
}

/** An edge that keeps two nodes at their distance in ranks. Within a rank, it also keeps them in this order. */
export function tie(one: RankedNode, other: RankedNode, ...more: DotAttributes): PlannedEdge {
  const [tail, head] = one.rank <= other.rank ? [one, other] : [other, one];
  const length = head.rank - tail.rank;
  return { tail: tail.id, head: head.id, attributes: length === 1 ? more : [['minlen', String(length)], ...more] };
}
