import { EMPTY_GRID } from '#core/model/grid.ts';
import { arrangeContents } from './arrangeContents.ts';
import { PAGE, type LayoutGraph } from './layout.ts';
import { createMeasurer } from './measureCells.ts';

/** No setting makes more nodes than these fit a page. */
const MOST_NODES = 40;

/** The widths at which the text of a card wraps in the tight settings. */
const WRAP_WIDTHS = { tightest: 132, looser: [216, 192, 168] };

/** Describes a part in the usual setting. If that is wider than `roomyWidth`, the loosest tight setting that fits is used, or else the tightest. */
export function fitToPage<T extends { readonly graph: LayoutGraph }>(
  describe: (wrapWidth?: number) => T,
  roomyWidth: number | undefined,
): T {
  const roomy = describe();
  if (roomyWidth === undefined || roomy.graph.nodes.length > MOST_NODES) return roomy;
  const width = estimateWidth(roomy.graph);
  if (width <= roomyWidth) return roomy;
  const tightest = describe(WRAP_WIDTHS.tightest);
  const least = estimateWidth(tightest.graph);
  if (least > roomyWidth) return least < width ? tightest : roomy;
  for (const wrapWidth of WRAP_WIDTHS.looser) {
    const looser = describe(wrapWidth);
    if (estimateWidth(looser.graph) <= roomyWidth) return looser;
  }
  return tightest;
}

/** The width of the rows of peers and of those that the author has placed. It needs neither Graphviz nor routes. */
function estimateWidth(graph: LayoutGraph): number {
  const contents = arrangeContents(graph, new Map(), 0);
  return createMeasurer(graph, contents, new Map()).ofGrid(PAGE, contents.get(PAGE)?.grid ?? EMPTY_GRID).size[0];
}
