import type { PageLook } from '../document.ts';
import { officeName } from '../fonts.ts';
import { CELL_PADDING, LINE_HEIGHT, LIST_INDENT, TEXT_STYLES, type TextStyle } from './pageStyle.ts';

/** Word measures in twentieths of a point. */
export function twips(points: number): number {
  return Math.round(20 * points);
}

/** The height of a single-spaced line of Arial, relative to its size. */
const SINGLE = 1.15;

/** The docx package replaces this name in braces wherever it occurs. No printed text has two spaces in a row. */
export const BULLETS = 'list  bullets';

const KEEP = '<w:keepNext/><w:keepLines/>';

/**
 * The styles of a Word file. They have the names of Word's built-in styles where there are any, so that a template replaces them.
 * They are XML because the docx package cannot describe a table style. `width` is that of the text area, in twips.
 */
export function docxStyles(width: number, hasCover: boolean, look: PageLook): string {
  const font = officeName(look.font);
  const paragraphStyle = paragraphStylesIn(look);
  const { title, plainTitle, subtitle, fact, contents, entry, section, heading, body, item, caption, cell, footer } =
    TEXT_STYLES;
  const tab = (leader: string): string =>
    `<w:tabs><w:tab w:val="right" w:leader="${leader}" w:pos="${width}"/></w:tabs>`;
  const bullet = `<w:keepLines/><w:numPr><w:numId w:val="{${BULLETS}-0}"/></w:numPr>`;
  const borders = ['top', 'left', 'bottom', 'right', 'insideH', 'insideV'].map(
    (side) => `<w:${side} w:val="single" w:sz="4" w:space="0" w:color="${look.rule.slice(1)}"/>`,
  );
  const margins = Object.entries({ top: 'y', left: 'x', bottom: 'y', right: 'x' } as const).map(
    ([side, axis]) => `<w:${side} w:w="${twips(CELL_PADDING[axis])}" w:type="dxa"/>`,
  );
  return `<w:styles xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">
<w:docDefaults>
<w:rPrDefault><w:rPr><w:rFonts w:ascii="${font}" w:hAnsi="${font}" w:cs="${font}"/><w:sz w:val="${2 * body.size}"/><w:szCs w:val="${2 * body.size}"/><w:lang w:val="en-US"/></w:rPr></w:rPrDefault>
<w:pPrDefault><w:pPr><w:spacing w:line="${Math.round((240 * LINE_HEIGHT) / SINGLE)}" w:lineRule="auto"/></w:pPr></w:pPrDefault>
</w:docDefaults>
<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/><w:qFormat/><w:pPr><w:widowControl/></w:pPr></w:style>
${paragraphStyle('Title', 'Title', hasCover ? title : plainTitle)}
${paragraphStyle('Subtitle', 'Subtitle', subtitle)}
${paragraphStyle('CoverText', 'Cover Text', fact)}
${paragraphStyle('TOCHeading', 'TOC Heading', contents, [KEEP])}
${paragraphStyle('TOC1', 'toc 1', entry, [tab('dot')])}
${paragraphStyle('Heading1', 'heading 1', section, [KEEP, '<w:outlineLvl w:val="0"/>'])}
${paragraphStyle('Heading2', 'heading 2', heading, [KEEP, '<w:outlineLvl w:val="1"/>'])}
${paragraphStyle('BodyText', 'Body Text', body)}
${paragraphStyle('ListBullet', 'List Bullet', item, [bullet, `<w:ind w:left="${twips(LIST_INDENT)}" w:hanging="${twips(LIST_INDENT)}"/>`])}
${paragraphStyle('ListNumber', 'List Number', item, ['<w:keepLines/>'])}
${paragraphStyle('Picture', 'Picture', { ...body, after: 0 }, [KEEP])}
${paragraphStyle('Caption', 'caption', caption, ['<w:keepLines/>'])}
${paragraphStyle('TableText', 'Table Text', cell)}
${paragraphStyle('TableHeading', 'Table Heading', { ...cell, isBold: true }, [KEEP])}
${paragraphStyle('Footer', 'footer', footer, [tab('none')])}
<w:style w:type="character" w:styleId="Strong"><w:name w:val="Strong"/><w:qFormat/><w:rPr><w:b/><w:bCs/></w:rPr></w:style>
<w:style w:type="character" w:styleId="Emphasis"><w:name w:val="Emphasis"/><w:qFormat/><w:rPr><w:i/><w:iCs/></w:rPr></w:style>
<w:style w:type="character" w:styleId="Hyperlink"><w:name w:val="Hyperlink"/><w:rPr><w:color w:val="${look.accent.slice(1)}"/><w:u w:val="single"/></w:rPr></w:style>
<w:style w:type="table" w:styleId="TableGrid"><w:name w:val="Table Grid"/>
<w:tblPr><w:tblBorders>${borders.join('')}</w:tblBorders><w:tblCellMar>${margins.join('')}</w:tblCellMar></w:tblPr>
<w:tblStylePr w:type="firstRow"><w:tcPr><w:shd w:val="clear" w:color="auto" w:fill="${look.header.slice(1)}"/></w:tcPr></w:tblStylePr>
</w:style>
</w:styles>`.replaceAll('\n', '');
}

/** The schema fixes the order of properties: `first` are those before the spacing, and `last` those after it. */
function paragraphStylesIn(
  look: PageLook,
): (id: string, name: string, style: TextStyle, around?: readonly string[]) => string {
  return (id, name, { size, before, after, isBold, color }, [first = '', last = ''] = []) => {
    const spacing = `<w:spacing w:before="${twips(before)}" w:after="${twips(after)}"/>`;
    const font = [isBold && '<w:b/><w:bCs/>', color && `<w:color w:val="${look[color].slice(1)}"/>`]
      .filter(Boolean)
      .join('');
    const next = id.startsWith('Heading') ? '<w:next w:val="BodyText"/>' : '';
    return `<w:style w:type="paragraph" w:styleId="${id}"><w:name w:val="${name}"/><w:basedOn w:val="Normal"/>${next}<w:qFormat/>
<w:pPr>${first}${spacing}${last}</w:pPr><w:rPr>${font}<w:sz w:val="${2 * size}"/><w:szCs w:val="${2 * size}"/></w:rPr></w:style>`;
  };
}
