import type { Result } from '#core/result.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { copyPng } from '#platform/clipboard.ts';
import { shownView } from '../../state/shownView.ts';
import { notify } from '../../state/store.ts';
import { pngOf } from '../diagram/pngOf.ts';
import { svgOf } from '../diagram/svgOf.ts';
import { useImageContent } from './imageContent.ts';

/** The scale of a copied image: twice the size on the screen, as in the export dialog. */
const SCALE = 2;

/** Copies the view on the screen as an image without the embedded design, which browsers would strip when they re-encode the PNG. */
export async function copyDiagram(analysis: Analysis, look: DiagramAppearance): Promise<void> {
  const { hasBadges } = useImageContent.getState();
  await copyAsPng(
    svgOf(analysis, { ...look, hasBadges, view: shownView(analysis.design) }).then((svg) =>
      svg.ok ? pngOf(svg.value, undefined, SCALE) : svg,
    ),
  );
}

/** Copies an image that may still be rendering, and shows whether that succeeded. */
export async function copyAsPng(painting: Promise<Result<Uint8Array, string>>): Promise<void> {
  const png = painting.then((painted) => {
    if (!painted.ok) throw new Error(painted.error);
    return new Blob([new Uint8Array(painted.value)], { type: 'image/png' });
  });
  const isCopied = await copyPng(png);
  notify(isCopied ? 'Copied the PNG to the clipboard.' : 'The PNG could not be copied.', isCopied ? 'good' : 'bad');
}
