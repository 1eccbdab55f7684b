import { PAGE_WIDTHS } from '#core/model/design.ts';

/** Space around a Workbench diagram, in points. */
export const MARGIN = 10;

/** The smallest text that can be read in print, in typographic points. */
export const READABLE_SIZE = 6;
/** A diagram whose text would be smaller than this in print is set tightly. */
const COMFORTABLE_SIZE = 7;

/** The smallest text of the Workbench style, in the units of the drawing. */
const SMALLEST_FONT = 11;
export const PIXELS_PER_MM = 96 / 25.4;
export const POINTS_PER_PIXEL = 0.75;

/** The height that goes with a page width, in millimeters: that of a slide below its title, or else of an upright page such as A4's 170 × 250. */
function pageHeightFor(pageWidth: number): number {
  return pageWidth === PAGE_WIDTHS.slide ? pageWidth / 2 : (pageWidth * 250) / 170;
}

/** The greatest width of a layout whose text can be read at a page width in millimeters. */
export function layoutWidthFor(pageWidth: number | undefined, textSize = READABLE_SIZE): number | undefined {
  const scale = textSize / POINTS_PER_PIXEL / SMALLEST_FONT;
  return pageWidth && Math.floor((pageWidth * PIXELS_PER_MM) / scale) - 2 * MARGIN;
}

/** The greatest width of a layout that needs no tight setting. */
export function roomyWidthFor(pageWidth: number | undefined): number | undefined {
  return layoutWidthFor(pageWidth, COMFORTABLE_SIZE);
}

/** The scale at which a drawing fits the page width. It also fits the page's height, if its text stays readable. */
export function scaleToPage(
  size: { readonly width: number; readonly height: number },
  pageWidth: number | undefined,
  smallestFont: number,
): number {
  const width = (pageWidth ?? Infinity) * PIXELS_PER_MM;
  return Math.min(
    1,
    width / size.width,
    Math.max(
      (pageHeightFor(pageWidth ?? Infinity) * PIXELS_PER_MM) / size.height,
      READABLE_SIZE / POINTS_PER_PIXEL / smallestFont,
    ),
  );
}

/** Why an image does not suit its page, if it does not. Its height is in pixels. */
export function misfitOf(
  { height, textSize }: { readonly height: number; readonly textSize: number },
  pageWidth: number | undefined,
): 'too small' | 'too tall' | undefined {
  if (pageWidth === undefined) return undefined;
  if (textSize < READABLE_SIZE - 0.05) return 'too small';
  return height / PIXELS_PER_MM > pageHeightFor(pageWidth) + 0.5 ? 'too tall' : undefined;
}
