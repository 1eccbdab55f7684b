import { putPngWidth } from '#formats/pngText.ts';
import { PIXELS_PER_MM } from '../model/page.ts';

/** The longest side of a PNG image, in pixels. Browsers cannot paint a larger canvas. */
export const MAX_PNG_SIDE = 16_384;

/** The size of an image in CSS pixels. */
export interface ImageSize {
  readonly width: number;
  readonly height: number;
}

/** The reason why an image is too large for a PNG at this scale; undefined if it fits. */
export function checkPngSize({ width, height }: ImageSize, scale: number): string | undefined {
  const [columns, rows] = [Math.ceil(width * scale), Math.ceil(height * scale)];
  if (columns <= MAX_PNG_SIDE && rows <= MAX_PNG_SIDE) return undefined;
  return `At ${scale}x the image would have ${columns} x ${rows} pixels; the limit is ${MAX_PNG_SIDE} per side. Use a smaller scale, or SVG.`;
}

/** Gives a PNG the size of its SVG in a document, whatever its scale. */
export function withPrintSize(png: Uint8Array, { width }: { readonly width: number }): Uint8Array {
  return putPngWidth(png, width / PIXELS_PER_MM);
}
