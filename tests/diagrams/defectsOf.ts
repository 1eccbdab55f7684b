import { renderDesign } from '../../src/api/renderDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { defects, docsDefects, readPicture } from './svgGeometry.ts';

/** An image with its design has the ids of the elements. The defects of a design's SVG in either style. Detours do not count, because the author's arrangement can force them. */
export async function defectsOf(design, style) {
  const picture = readPicture(await renderDesign(design, { format: 'svg', style, badges: false, embed: true }));
  if (style === 'workbench') return defects(picture).filter((defect) => !/ long, not /.test(defect));
  const { arrows, groups } = engine.draw(engine.analyze(design), []);
  const svgId = (id) => `${groups.some(({ elementId }) => elementId === id) ? 'group' : 'box'}-${id}`;
  const ends = new Map(
    arrows.map(({ id, from, to, toBorderOf }) => [`arrow-${id}`, [from, toBorderOf ?? to].map(svgId)]),
  );
  return [...(picture.lines.length === arrows.length ? [] : ['a line is missing']), ...docsDefects(picture, ends)];
}
