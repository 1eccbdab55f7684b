import { arrangeCards } from '../cards/arrangeCards.ts';
import type { Layout } from '../layout/layout.ts';
import { placeScene } from '../layout/placeScene.ts';
import { boundsOf, moveScene, type Rect } from '../layout/scene.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import { paletteOf, type DiagramAppearance, type DrawingStyle, type Palette } from '../model/theme.ts';
import { describeCards } from './describeCards.ts';
import { describeDiagram } from './describeDiagram.ts';
import { drawDocs } from './drawDocs.ts';
import type { Drawing, DrawingItem } from './drawing.ts';
import { addNotes } from './drawNotes.ts';
import { drawScene } from './drawScene.ts';

/** Space around the diagram, in points; 4 is what Graphviz leaves. */
export const MARGIN: Readonly<Record<DrawingStyle, number>> = { docs: 4, workbench: 16 };

/** Turns a layout into shapes. Parts that the layout does not know, because it is stale, are left out. */
export function makeDrawing(layout: Layout, diagram: Diagram, appearance: DiagramAppearance): Drawing {
  const { style, theme, contrast } = appearance;
  const palette = paletteOf(style, theme, contrast);
  const margin = MARGIN[style];
  const isDocs = style === 'docs';
  const { items, size } = isDocs
    ? { items: drawDocs(layout, diagram, palette), size: layout }
    : drawWorkbench(layout, diagram, palette);
  const drawing: Drawing = {
    view: { x: -margin, y: -margin, width: size.width + 2 * margin, height: size.height + 2 * margin },
    title: diagram.title,
    description: (isDocs ? describeDiagram(diagram) : describeCards(diagram.cards)).join(' '),
    paper: palette.paper,
    ink: palette.ink,
    items,
  };
  return addNotes(drawing, notesOf(diagram, style), size);
}

function drawWorkbench(
  layout: Layout,
  { cards, lines = 'curved', frames }: Diagram,
  palette: Palette,
): { readonly items: readonly DrawingItem[]; readonly size: Rect } {
  const scene = placeScene(arrangeCards(cards), layout, lines);
  const size = boundsOf(scene);
  const items = drawScene(moveScene(scene, -size.x, -size.y), {
    palette,
    isOutlined: frames === 'outlined',
    isRounded: lines === 'curved',
    findings: cards.findings,
    hasBadges: true,
  });
  return { items, size };
}
