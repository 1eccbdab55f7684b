import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { succeed, type Result } from '#core/result.ts';
import { embedDesignInPng } from '#diagram/image/extractDesignFromPng.ts';
import { withPrintSize } from '#diagram/image/pngSize.ts';
import type { SvgImage } from '#diagram/image/printImage.ts';
import { renderPng } from '#platform/png.ts';

/** Scales at which a PNG may be painted. */
export const PNG_SCALES = [1, 2, 3, 4] as const;

/** Renders a diagram as a PNG at `scale`. If it embeds the design, it can be opened again. */
export async function pngOf(
  image: Omit<SvgImage, 'withDesign'>,
  design: Design | undefined,
  scale: number,
): Promise<Result<Uint8Array, string>> {
  const png = await renderPng(image.text, image, scale);
  if (!png.ok) return png;
  const bytes = withPrintSize(new Uint8Array(await png.value.arrayBuffer()), image);
  return succeed(design ? embedDesignInPng(bytes, printDesign(design)) : bytes);
}
