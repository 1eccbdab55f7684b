import type { DrawingStyle } from './theme.ts';

/** Space around the diagram, in points. */
export const MARGIN: Readonly<Record<DrawingStyle, number>> = { docs: 8, workbench: 16 };

/** The smallest text that can be read in print, in typographic points. */
export const READABLE_SIZE = 6;

/** The smallest text of either style, in the units of the drawing. */
const SMALLEST_FONT = 11;
const PIXELS_PER_MM = 96 / 25.4;
export const POINTS_PER_PIXEL = 0.75;
const LEAST_SCALE = READABLE_SIZE / POINTS_PER_PIXEL / SMALLEST_FONT;
/** The text area of A4 is 170 × 250 mm. */
const PAGE_RATIO = 250 / 170;

/** The greatest width of a layout whose text can be read at a page width in millimeters. */
export function layoutWidthFor(pageWidth: number | undefined, style: DrawingStyle): number | undefined {
  return pageWidth && Math.floor((pageWidth * PIXELS_PER_MM) / LEAST_SCALE) - 2 * MARGIN[style];
}

/** The scale at which a drawing fits the page width. It also fits the height of an upright page, if its text stays readable. */
export function scaleToPage(
  size: { readonly width: number; readonly height: number },
  pageWidth: number | undefined,
  smallestFont: number,
): number {
  const width = (pageWidth ?? Infinity) * PIXELS_PER_MM;
  return Math.min(
    1,
    width / size.width,
    Math.max((width * PAGE_RATIO) / size.height, READABLE_SIZE / POINTS_PER_PIXEL / smallestFont),
  );
}
