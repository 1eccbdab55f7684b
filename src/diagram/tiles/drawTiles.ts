import { createKeyedCache } from '#core/keyedCache.ts';
import { memoize, once } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Finding } from '#core/rules/rule.ts';
import type { DrawingItem } from '../drawing/drawing.ts';
import { addNotes } from '../drawing/drawNotes.ts';
import type { Layout, Rankings, Rect } from '../layout/layout.ts';
import { layOutGraph } from '../layout/layOutGraph.ts';
import { joinLayouts, packParts } from '../layout/packLayouts.ts';
import { joinLegends, legendOf } from '../legend/legendOf.ts';
import { notesOf } from '../model/notesOf.ts';
import { MARGIN } from '../model/page.ts';
import { placeFindings } from '../model/placeFindings.ts';
import type { DiagramSection, SectionedDiagram } from '../model/sections.ts';
import { paletteFor } from '../model/paletteFor.ts';
import type { DiagramAppearance } from '../model/theme.ts';
import { itemsById, shownAs } from './itemsById.ts';
import type { DrawnTile, TiledDrawing } from './tiledDrawing.ts';
import { ownersIn, type Tile } from './tilesOf.ts';

/** A diagram, its tiles, and Graphviz's rankings for them. */
export interface LaidOutTiles {
  readonly diagram: SectionedDiagram;
  readonly tiles: readonly Tile[];
  readonly rankings: Rankings;
}

const itemLists = createKeyedCache<PlacedTile, readonly DrawingItem[]>();
const legendIn = memoize(({ diagram }: DiagramSection) => legendOf(diagram, 'workbench'));

/** Puts the tiles together. This costs a few operations per tile; a tile's items are drawn when they are first read. */
export function drawTiles(
  { diagram, tiles, rankings }: LaidOutTiles,
  findings: readonly Finding[],
  { theme, contrast }: Omit<DiagramAppearance, 'style'>,
): TiledDrawing {
  const palette = paletteFor({ style: 'workbench', theme, ...(contrast && { contrast }) }, diagram.look);
  const layoutOf = (tile: Tile): Layout => layOutGraph(tile.graph, rankings);
  const layouts = tiles.map(layoutOf);
  const size = packParts(layouts, tiles, tiles[0]?.graph.maxWidth);
  let [boxCount, sumOfX] = [0, 0];
  const bySection = once(() => groupBy(findings, ({ elementId }) => diagram.sectionOf(elementId)));
  const findingsIn = memoize((section: DiagramSection) => {
    const own = bySection().get(section) ?? [];
    const owners = ownersIn(section);
    return {
      worst: groupBy(placeFindings(own, section.index, owners), ([id]) => owners.get(id)?.tile),
      all: groupBy(own, ({ elementId }) => owners.get(shownIn(section, elementId) ?? '')?.tile),
    };
  });
  const drawn = tiles.map((tile, at): DrawnTile => {
    const [placed, [x, y]] = [placeTile(tile, layoutOf(tile)), size.origins[at] ?? [0, 0]];
    boxCount += placed.count;
    sumOfX += placed.sumOfX + placed.count * x;
    const draw = (): readonly DrawingItem[] => {
      const worst = findingsIn(tile.section).worst.get(tile) ?? [];
      const key = [theme, contrast, diagram.look, JSON.stringify(worst.toSorted(([a], [b]) => (a < b ? -1 : 1)))];
      return itemLists(placed, key, () => tile.draw(placed.layout, palette, new Map(worst)));
    };
    const own = (): readonly Finding[] => findingsIn(tile.section).all.get(tile) ?? [];
    return { id: tile.sortKey.id, x, y, bounds: placed.bounds, items: once(draw), findings: own };
  });

  const view = { x: -MARGIN, y: -MARGIN, width: size.width + 2 * MARGIN, height: size.height + 2 * MARGIN };
  const items: readonly DrawingItem[] = [];
  const notes = addNotes({ view, ink: palette.ink, font: palette.font, items }, notesOf(diagram, 'workbench'), size);
  const noteTiles = notes.items.map((item): DrawnTile => {
    return {
      id: item.key,
      x: 0,
      y: 0,
      bounds: item.frame ?? notes.view,
      items: () => notes.items,
      findings: () => [],
    };
  });
  return {
    title: diagram.title,
    view: notes.view,
    palette,
    tiles: [...drawn, ...noteTiles],
    boxCount,
    centerX: sumOfX / (boxCount || 1),
    layout: once(() => joinLayouts(layouts, size)),
    locate: (elementId) => {
      const section = diagram.sectionOf(elementId);
      const id = shownIn(section, elementId) ?? '';
      const owner = ownersIn(section).get(id);
      const tile = owner && drawn[tiles.indexOf(owner.tile)];
      const item = tile && itemsById(tile.items()).get(id);
      return item && { tile, item };
    },
    legend: () => {
      const worst = diagram.sections
        .filter((section) => bySection().has(section))
        .flatMap((section) => [...findingsIn(section).worst])
        .flatMap(([tile, own]) => (tile ? own.map(([, severity]) => severity) : []));
      return joinLegends(diagram.sections.map(legendIn), new Set(worst));
    },
  };
}

function shownIn(section: DiagramSection, elementId: ElementId): ElementId | undefined {
  const owners = ownersIn(section);
  return shownAs(
    section.index,
    elementId,
    (id) => owners.has(id),
    (id) => owners.get(id)?.isLine === true,
  );
}

interface PlacedTile {
  readonly layout: Layout;
  readonly bounds: Rect;
  /** The number of boxes and rows, and the sum of the x of their centers. */
  readonly count: number;
  readonly sumOfX: number;
}

const placedTiles = createKeyedCache<Tile, PlacedTile>();

function placeTile(tile: Tile, layout: Layout): PlacedTile {
  return placedTiles(tile, [layout], () => {
    const boxes = tile.boxesIn(layout);
    const sumOfX = boxes.reduce((sum, { x, width }) => sum + x + width / 2, 0);
    return { layout, bounds: { x: 0, y: 0, width: layout.width, height: layout.height }, count: boxes.length, sumOfX };
  });
}
