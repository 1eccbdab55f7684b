import { asOwnLook, type LookChoice } from '#core/model/look.ts';
import { contrast, mix, TEXT_CONTRAST, withContrast } from '#formats/colors.ts';
import { USUAL_PAGE_LOOK, type PageLook } from '#formats/document.ts';
import { typefaceOf } from '#formats/fonts.ts';

const [WHITE, BLACK] = ['#ffffff', '#000000'];

/** The document takes the font that the author has chosen, and for its headings and tables the first strong line color of servers, boxes and lines. */
export function pageLookOf(look: LookChoice): PageLook {
  const { font, textColor, colors = {} } = asOwnLook(look);
  const pens = [colors.active, colors.server, colors.frame, colors.plain, colors.replication, colors.line];
  const given = [...pens.map((pen) => pen?.line), textColor];
  const color = given.find((one) => one !== undefined && one !== BLACK && contrast(one, WHITE) > 1.1);
  const accent = color && withContrast(color, BLACK, WHITE, TEXT_CONTRAST);
  return {
    ...USUAL_PAGE_LOOK,
    ...(font !== undefined && { font: typefaceOf(font) }),
    ...(accent && { accent, rule: mix(WHITE, accent, 0.35), header: mix(WHITE, accent, 0.1) }),
  };
}
