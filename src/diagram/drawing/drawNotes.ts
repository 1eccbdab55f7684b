import { wrapText } from '#formats/measureText.ts';
import { FONTS, widthOf } from '../typeset/typesetCard.ts';
import { drawText } from './drawCard.ts';
import type { Drawing, DrawingItem } from './drawing.ts';
import { fitShapes } from './fitFont.ts';

const LINE_HEIGHT = 15;
const PARAGRAPH_GAP = 4;
/** The least and the greatest width of a line of note text, in points. */
const MEASURE = { least: 280, most: 640 } as const;

/** Adds the notes below a diagram of the given size. */
export function addNotes<T extends Pick<Drawing, 'view' | 'ink' | 'font' | 'items'>>(
  drawing: T,
  notes: readonly string[],
  size: { readonly width: number; readonly height: number },
): T {
  if (notes.length === 0) return drawing;
  const measure = Math.min(MEASURE.most, Math.max(MEASURE.least, size.width));
  let y = size.height + 12;
  const shapes = notes.flatMap((note) => {
    y += PARAGRAPH_GAP;
    const lines = note.split('\n').flatMap((line) => wrapText(line, measure, FONTS.detail, Infinity));
    return lines.map((line) => drawText(line, [0, (y += LINE_HEIGHT)], 'detail', drawing.ink));
  });
  const width = Math.max(size.width, ...shapes.map((shape) => widthOf(shape.text, 'detail')));
  const frame = { x: 0, y: size.height + 16, width: measure, height: y - size.height - 12 };
  const item: DrawingItem = {
    key: 'notes',
    elementId: '',
    kind: 'box',
    label: notes.join('\n'),
    frame,
    shapes: fitShapes(shapes, drawing.font),
    isCaption: true,
  };
  const { view } = drawing;
  return {
    ...drawing,
    view: { ...view, width: view.width + width - size.width, height: view.height + y + 4 - size.height },
    items: [...drawing.items, item],
  };
}
