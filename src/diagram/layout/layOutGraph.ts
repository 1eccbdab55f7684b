import { EMPTY_GRID } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { arrangeContents } from './arrangeContents.ts';
import { graphTree } from './graphTree.ts';
import { PAGE, type Layout, type LayoutGraph, type Rankings } from './layout.ts';
import { createMeasurer, TRACK } from './measureCells.ts';
import { atOrigin } from './packLayouts.ts';
import { placeCells, type Gap } from './placeCells.ts';
import { gapBetween } from './rects.ts';
import { routeEdges, type Shortage } from './routes/routeEdges.ts';
import { memoize, memoizeText } from '#core/lazy.ts';

/** Most edits change text or state, and leave the graph as it is. */
const known = memoizeText((): { layout?: Layout | undefined } => ({}), 32);

/** The cache entry of a graph and of those equal to it. The page fills it with the answers of its worker. */
export const cacheEntryOf = memoize((graph: LayoutGraph) => known(JSON.stringify(graph)));

/** Routing more edges than these would stall the page, or delay the next key of a word. */
const MOST_ON_PAGE = { usually: 120, whileTyping: 8 };
/** The lines between replicas and to networks are mostly straight, so they count for less. */
const STRAIGHT_SHARE = 0.25;

/** True if a graph has no layout yet, and is too large for the page's own thread. */
export function needsWorker(graph: LayoutGraph, when: keyof typeof MOST_ON_PAGE = 'usually'): boolean {
  const tree = graphTree(graph);
  const work = graph.edges.reduce(
    (sum, { isReplication, ends }) => sum + (isReplication || tree.nodeOf(ends[1]).bus ? STRAIGHT_SHARE : 1),
    0,
  );
  return work > MOST_ON_PAGE[when] && !cacheEntryOf(graph).layout;
}

/** A graph gets at most `most` attempts, and all of them together route at most `edges` edges. A rough attempt counts as several. */
const ATTEMPTS = { edges: 400, most: 10, ofRough: 4 };
/** The room, in points, that each further arrangement of a graph that is too wide leaves for its lines. */
const RESERVES = [40, 100, 180];
/** The best attempt has the fewest faults. Text without room is far worse than a crowded line. */
const FAULTS = { text: 100, line: 1 };

/** Arranges, places and routes a graph. `rankings` must answer all of its DOT texts. */
export function layOutGraph(graph: LayoutGraph, rankings: Rankings): Layout {
  return (cacheEntryOf(graph).layout ??= narrowestLayout(graph, rankings));
}

function narrowestLayout(graph: LayoutGraph, rankings: Rankings): Layout {
  const { maxWidth = Infinity } = graph;
  let best = layOutContents(graph, arrangeContents(graph, rankings, 0));
  for (const reserve of RESERVES) {
    if (best.width <= maxWidth || graph.edges.length > ATTEMPTS.edges / ATTEMPTS.most) break;
    const contents = arrangeContents(graph, rankings, reserve);
    if (JSON.stringify(contents.get(PAGE)) === JSON.stringify(best.contents.get(PAGE))) continue;
    const next = layOutContents(graph, contents);
    if (next.width < best.width) best = next;
  }
  return best;
}

/** Where lines or labels lack room, the nearest gap is widened for another attempt. */
function layOutContents(graph: LayoutGraph, contents: Layout['contents']): Layout {
  const [extras, urgent] = [new Map<string, number>(), new Set<string>()];
  let best: (Pick<Layout, 'rects' | 'routes'> & { readonly faults: number }) | undefined;
  let attempts = Math.min(ATTEMPTS.most, ATTEMPTS.edges / graph.edges.length);
  do {
    const root = createMeasurer(graph, contents, extras).ofGrid(PAGE, contents.get(PAGE)?.grid ?? EMPTY_GRID);
    const { rects, gaps } = placeCells(root, graph);
    const { routes, shortages, isRough } = routeEdges(graph, rects, urgent);
    const faults = shortages.reduce((sum, { isText }) => sum + (isText ? FAULTS.text : FAULTS.line), 0);
    if (!best || faults < best.faults) best = { rects, routes, faults };
    attempts -= isRough ? ATTEMPTS.ofRough : 1;
    if (attempts < 1) break;
    // A label first gets the chance to be placed before the other lines.
    const pressing = shortages.filter(({ labelOf }) => labelOf === undefined || urgent.has(labelOf));
    for (const { labelOf } of shortages) if (labelOf !== undefined) urgent.add(labelOf);
    for (const [key, own] of groupBy(pressing, (shortage) => nearestGap(gaps, shortage))) {
      const room = Math.max(...own.map(({ amount }) => amount), (TRACK * own.length) / 2);
      extras.set(key, (extras.get(key) ?? 0) + Math.ceil(room));
    }
  } while (best.faults > 0);
  return atOrigin({ rects: best.rects, routes: best.routes, contents });
}

function nearestGap(gaps: readonly Gap[], { at: [x, y], axis }: Shortage): string {
  const spot = { x, y, width: 0, height: 0 };
  let [nearest, least] = ['', Infinity];
  for (const gap of gaps) {
    const distance = gap.axis === axis ? gapBetween(gap.rect, spot) : Infinity;
    if (distance < least) [nearest, least] = [gap.key, distance];
  }
  return nearest;
}
