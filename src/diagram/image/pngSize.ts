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
