import type { CardDiagram } from '../model/cardDiagram.ts';
import type { Diagram } from '../model/diagram.ts';
import { notesOf } from '../model/notesOf.ts';
import { MARGIN } from '../model/page.ts';
import { paletteFor } from '../model/paletteFor.ts';
import type { DiagramAppearance } from '../model/theme.ts';
import { docsSubjects } from './docsSubjects.ts';
import type { Drawing } from './drawing.ts';
import { drawGraphviz, viewOfPicture, type GraphvizLayout } from './drawGraphviz.ts';
import { addNotes } from './drawNotes.ts';
import type { DiagramLayout } from './parts.ts';

/** The layout of a diagram in the Workbench style, or in the Graphviz style. */
export type AnyLayout = DiagramLayout | GraphvizLayout;

/** Turns a layout into shapes. `findings` replace those of the diagram, and get no badges. */
export function makeDrawing(
  layout: AnyLayout,
  diagram: Diagram,
  appearance: DiagramAppearance,
  findings?: CardDiagram['findings'],
): Drawing {
  const palette = paletteFor(appearance, diagram.look);
  const colors = { paper: palette.paper, ink: palette.ink, font: palette.font };
  if ('picture' in layout) {
    const items = drawGraphviz(layout, docsSubjects(diagram, findings));
    return { ...colors, view: viewOfPicture(layout.picture), items };
  }
  const view = { x: -MARGIN, y: -MARGIN, width: layout.width + 2 * MARGIN, height: layout.height + 2 * MARGIN };
  const items = layout.parts.flatMap((part) => part.draw(layout, palette, findings));
  return addNotes({ ...colors, view, items }, notesOf(diagram, 'workbench'), layout);
}
