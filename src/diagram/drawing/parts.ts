import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import { idsIn } from '#core/model/grid.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import { cardGraph } from '../graphs/cardGraph.ts';
import { fitToPage } from '../layout/fitToPage.ts';
import type { Layout, LayoutGraph, Rankings, Rect } from '../layout/layout.ts';
import { layOutGraph } from '../layout/layOutGraph.ts';
import { joinLayouts, packParts } from '../layout/packLayouts.ts';
import { dotsOf } from '../layout/rankUnits.ts';
import type { BadgeSeverity } from '../model/badges.ts';
import type { Card, Link, Row } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';
import { layoutWidthFor, roomyWidthFor } from '../model/page.ts';
import type { Positioned } from '../model/readingOrder.ts';
import type { SortKey } from '../model/sortKey.ts';
import type { Palette } from '../model/theme.ts';
import type { TypesetCard } from '../typeset/typesetPeers.ts';
import type { DrawingItem } from './drawing.ts';
import { drawScene } from './drawScene.ts';
import { fitItems } from './fitFont.ts';
import { sceneOf } from './scene.ts';

/** A piece of a Workbench diagram that is laid out on its own: a connected component, or the whole of a diagram that the author has arranged. */
export interface Part extends Positioned {
  readonly graph: LayoutGraph;
  readonly sortKey: SortKey;
  /** The elements that it shows as frames, boxes or rows, and as lines. */
  readonly boxIds: readonly ElementId[];
  readonly lineIds: readonly ElementId[];
  readonly cards: readonly TypesetCard[];
  /** One rectangle for each box, and that of its card for each row. */
  boxesIn(layout: Layout): readonly Rect[];
  /** The items in painting order. `findings` replace those of the diagram, and appear only in the accessible labels. */
  draw(layout: Layout, palette: Palette, findings?: ReadonlyMap<ElementId, BadgeSeverity>): readonly DrawingItem[];
}

/** The layout of a whole diagram, with the parts that draw it. */
export interface DiagramLayout extends Layout {
  readonly parts: readonly Part[];
}

/** The parts in reading order. */
export const partsOf = memoize((diagram: Diagram) => cardParts(diagram));

/** The distinct DOT texts that Graphviz must rank for some parts. */
export function dotsFor(parts: readonly Part[]): string[] {
  return [...new Set(parts.flatMap(({ graph }) => dotsOf(graph)))];
}

export function layOutParts(parts: readonly Part[], rankings: Rankings): DiagramLayout {
  const layouts = parts.map(({ graph }) => layOutGraph(graph, rankings));
  return { ...joinLayouts(layouts, packParts(layouts, parts, parts[0]?.graph.maxWidth)), parts };
}

/** The parts of a diagram. `fit` can give a card another size. */
export function cardParts(diagram: Diagram, fit?: (card: TypesetCard) => TypesetCard): readonly Part[] {
  const { lines = 'curved', frames, placement } = diagram;
  const settings = {
    direction: placement.workbenchDirection ?? 'TB',
    hasDiagonals: lines === 'straight',
    maxWidth: layoutWidthFor(placement.pageWidth),
  };
  const placed = new Map(idsIn(placement.grid).map((id, at) => [id, at]));
  const look = { isOutlined: frames === 'outlined', isRounded: lines === 'curved' };
  return toParts(arrangeCards(diagram.cards), diagram, (arrangement, wrapWidth) => {
    const content = cardGraph(arrangement, placed, wrapWidth, fit);
    const typeset = [...content.cards.values()].map(({ card }) => card);
    const cards = [...typeset, ...content.networks.values()];
    return {
      graph: { nodes: content.nodes, edges: content.edges, ...settings, isTight: wrapWidth !== undefined },
      position: arrangement.position,
      cards: [...content.cards.values()],
      sortKey: arrangement.blocks[0]?.cards[0].sortKey ?? { numbers: [], id: '' },
      boxIds: [
        ...[...content.outlines.values()].flatMap(({ frame }) => frame?.elementId ?? []),
        ...[...cards, ...cards.flatMap(({ rows }) => rows.filter((row) => !row.isStandby))].flatMap(idsOf),
      ],
      lineIds: [...content.links.values()].flatMap(idsOf),
      boxesIn: ({ rects }) =>
        typeset.flatMap((card) => [card, ...card.rows.slice(1)].flatMap(() => rects.get(card.elementId) ?? [])),
      draw: (layout, palette, findings) =>
        fitItems(
          drawScene(sceneOf(content, layout), {
            ...look,
            palette,
            findings: findings ?? diagram.cards.findings,
            hasBadges: !findings,
          }),
          palette.font,
        ),
    };
  });
}

function idsOf({ elementId, alsoIds }: Card | Row | Link): ElementId[] {
  return [elementId, ...alsoIds];
}

/** The part of each connected component. A stored grid can put any two things side by side, so it makes one part of all. */
function toParts<T>(pieces: readonly T[], diagram: Diagram, describe: (piece: T, wrapWidth?: number) => Part): Part[] {
  const [[first, ...others], { grid, pageWidth }] = [pieces, diagram.placement];
  const width = roomyWidthFor(pageWidth);
  if (first === undefined || grid === undefined)
    return pieces.map((piece) => fitToPage((wrapWidth) => describe(piece, wrapWidth), width));
  const describeAll = (wrapWidth?: number): Part =>
    joinParts([describe(first, wrapWidth), ...others.map((piece) => describe(piece, wrapWidth))], diagram);
  return [fitToPage(describeAll, width)];
}

function joinParts(parts: readonly [Part, ...Part[]], diagram: Diagram): Part {
  const [[first], { grid, containers }] = [parts, diagram.placement];
  const nodes = parts.flatMap(({ graph }) => graph.nodes);
  const drawn = new Set(nodes.map(({ id }) => id));
  const owners = new Map(
    diagram.cards.frames.flatMap(({ elementId, memberIds }) => memberIds.map((id) => [id, elementId] as const)),
  );
  const hiddenAround = (id: string): string[] =>
    [owners.get(id) ?? id, ...(containers.get(id) ?? [])].filter((one) => !drawn.has(one));
  return {
    graph: {
      ...first.graph,
      grid,
      nodes: nodes.map((node) => ({ ...node, hiddenIds: hiddenAround(node.id) })),
      edges: parts.flatMap(({ graph }) => graph.edges),
    },
    sortKey: first.sortKey,
    cards: parts.flatMap(({ cards }) => cards),
    boxIds: parts.flatMap(({ boxIds }) => boxIds),
    lineIds: parts.flatMap(({ lineIds }) => lineIds),
    boxesIn: (layout) => parts.flatMap((part) => part.boxesIn(layout)),
    draw: (...args) => parts.flatMap((part) => part.draw(...args)),
  };
}
