import type { Result } from '#core/result.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { shownView } from '../../state/shownView.ts';
import { pngOf } from '../diagram/pngOf.ts';
import { svgOf } from '../diagram/svgOf.ts';
import { useImageContent } from './imageContent.ts';

/** The scale of a copied image: twice the size on the screen, as in the export dialog. */
const SCALE = 2;

/** The view on the screen as a PNG for the clipboard. It lacks the embedded design, which browsers strip when they re-encode it. */
export async function paintDiagram(analysis: Analysis, look: DiagramAppearance): Promise<Result<Uint8Array, string>> {
  const { hasBadges } = useImageContent.getState();
  const svg = await svgOf(analysis, { ...look, hasBadges, view: shownView(analysis.design) });
  return svg.ok ? pngOf(svg.value, undefined, SCALE) : svg;
}
