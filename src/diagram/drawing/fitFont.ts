import type { Typeface } from '#formats/fonts.ts';
import { measureText } from '#formats/measureText.ts';
import { roundCoordinate } from '../layout/geometry.ts';
import type { DrawingItem, Shape } from './drawing.ts';

/** The padding of a card takes up this much. */
const TOLERATED_STRETCH = 1.05;

/** Quorate sets its own text with the widths of Helvetica. Text in a wider font is condensed to that room. */
export function fitShapes(shapes: readonly Shape[], { stretch }: Typeface): readonly Shape[] {
  if (stretch <= TOLERATED_STRETCH) return shapes;
  return shapes.map((shape) => {
    if (shape.tag !== 'text') return shape;
    const textLength = roundCoordinate(measureText(shape.text, shape.fontSize, shape.fontWeight));
    return { ...shape, textLength, lengthAdjust: 'spacingAndGlyphs' };
  });
}

export function fitItems(items: readonly DrawingItem[], font: Typeface): readonly DrawingItem[] {
  if (font.stretch <= TOLERATED_STRETCH) return items;
  return items.map((item) => ({ ...item, shapes: fitShapes(item.shapes, font) }));
}
