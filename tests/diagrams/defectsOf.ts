import { renderDesign } from '../../src/api/renderDesign.ts';
import { defects, readPicture } from './svgGeometry.ts';

/** The defects of a design's SVG in Workbench. Detours do not count, because the author's arrangement can force them. */
export async function defectsOf(design) {
  // An image with its design has the ids of the elements.
  const svg = await renderDesign(design, { format: 'svg', style: 'workbench', badges: false, embed: true });
  return defects(readPicture(svg)).filter((defect) => !/ long, not /.test(defect));
}
