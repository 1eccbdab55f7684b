import type { Layout, LayoutGraph } from '../layout/layout.ts';
import type { Tile } from './tilesOf.ts';
import { cacheEntryOf } from '../layout/layOutGraph.ts';
import type { LaidOutTiles } from './drawTiles.ts';
import { stretchLayout } from '../layout/stretchLayout.ts';

/** Routing more edges than these takes longer than a frame, and makes the page stall. */
const EDGES = { slow: 8, stalling: 120 };

export interface LayoutPlan {
  /** The graphs to lay out in a worker. */
  readonly pending: readonly LayoutGraph[];
  /** What to show for them meanwhile. If one has no draft, the earlier diagram stays. */
  readonly drafts: ReadonlyMap<Tile, Layout>;
}

export function needsWorker(graph: LayoutGraph): boolean {
  return graph.edges.length > EDGES.stalling && !cacheEntryOf(graph).layout;
}

/** Finds the tiles whose layout must not delay the next frame. `shown` is on the screen. */
export function planLayouts(tiles: readonly Tile[], shown: LaidOutTiles | undefined): LayoutPlan {
  const [pending, drafts] = [[] as LayoutGraph[], new Map<Tile, Layout>()];
  for (const tile of tiles) {
    const { graph, sortKey } = tile;
    if (graph.edges.length <= EDGES.slow || cacheEntryOf(graph).layout) continue;
    const before = shown?.tiles.find((one) => one.sortKey.id === sortKey.id);
    const layout = before && (cacheEntryOf(before.graph).layout ?? shown?.drafts?.get(before));
    const draft = layout && stretchLayout(graph, before.graph, layout);
    if (draft) drafts.set(tile, draft);
    if (draft || needsWorker(graph)) pending.push(graph);
  }
  return { pending, drafts };
}
