import type { CardDiagram } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import { MARGIN } from '../model/page.ts';
import { paletteFor, type DiagramAppearance } from '../model/theme.ts';
import type { Drawing } from './drawing.ts';
import { drawGraphviz, subjectsOf, viewOfPicture, type GraphvizLayout } from './drawGraphviz.ts';
import { addNotes } from './drawNotes.ts';
import type { DiagramLayout } from './parts.ts';

/** Quorate's own layout of a diagram, or Graphviz's. */
export type AnyLayout = DiagramLayout | GraphvizLayout;

/** Turns a layout into shapes. `findings` replace those of the diagram, and get no badges. */
export function makeDrawing(
  layout: AnyLayout,
  diagram: Diagram,
  appearance: DiagramAppearance,
  findings?: CardDiagram['findings'],
): Drawing {
  const { style } = appearance;
  const palette = paletteFor(appearance);
  const colors = { paper: palette.paper, ink: palette.ink };
  if ('picture' in layout) {
    const items = drawGraphviz(layout, subjectsOf(diagram, style, findings));
    return { ...colors, view: viewOfPicture(layout.picture), items };
  }
  const margin = MARGIN[style];
  const view = { x: -margin, y: -margin, width: layout.width + 2 * margin, height: layout.height + 2 * margin };
  const items = layout.parts.flatMap((part) => part.draw(layout, palette, findings));
  return addNotes({ ...colors, view, items }, notesOf(diagram, style), layout);
}
