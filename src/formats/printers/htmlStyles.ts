import { PAPER_SIZES } from '#core/model/documentSettings.ts';
import { PAGE_MARGIN, textAreaOf, USUAL_PAGE_LOOK, type Document } from '../document.ts';
import { CELL_PADDING, footerTitle, LINE_HEIGHT, LIST_INDENT, TEXT_STYLES, type TextStyle } from './pageStyle.ts';

/** The style sheet of a document. LibreOffice Writer reads only its simple selectors. */
export function htmlStyles({ title, paper, cover, look = USUAL_PAGE_LOOK }: Document): string {
  const font = `font-family: ${look.font.family}`;
  const rulesOf = ({ size, before, after, isBold, color }: TextStyle): string => {
    const rules = [`font-size: ${size}pt`, `margin: ${before}pt 0 ${after}pt`];
    return [...rules, isBold && 'font-weight: bold', color && `color: ${look[color]}`].filter(Boolean).join('; ');
  };
  const { width, height } = PAPER_SIZES[paper];
  const footer = `${font}; ${rulesOf(TEXT_STYLES.footer)}`;
  return `
body { ${font}; font-size: ${TEXT_STYLES.body.size}pt; line-height: ${LINE_HEIGHT}; color: #000; background: #fff; overflow-wrap: break-word }
h1 { ${rulesOf(cover ? TEXT_STYLES.title : TEXT_STYLES.plainTitle)} }
h2 { ${rulesOf(TEXT_STYLES.section)} }
h3 { ${rulesOf(TEXT_STYLES.heading)} }
p { ${rulesOf(TEXT_STYLES.body)} }
ul { margin: 0; padding-left: ${LIST_INDENT}pt }
ol { margin: 0; padding-left: ${1.5 * LIST_INDENT}pt }
li { ${rulesOf(TEXT_STYLES.item)} }
p.subtitle { ${rulesOf(TEXT_STYLES.subtitle)} }
p.fact { ${rulesOf(TEXT_STYLES.fact)} }
p.contents { ${rulesOf(TEXT_STYLES.contents)} }
p.entry { ${rulesOf(TEXT_STYLES.entry)} }
a { color: inherit; text-decoration: none }
a.link { color: ${look.accent}; text-decoration: underline }
figure { margin: 0 }
img { vertical-align: top }
p.caption, caption { ${rulesOf(TEXT_STYLES.caption)}; text-align: left }
table { width: 100%; margin: 0; table-layout: fixed; border-collapse: collapse; border: none }
th, td { font-size: ${TEXT_STYLES.cell.size}pt; border: 0.5pt solid ${look.rule}; padding: ${CELL_PADDING.y}pt ${CELL_PADDING.x}pt; text-align: left; vertical-align: top }
th { background: ${look.header}; print-color-adjust: exact }
table + table { margin-top: 8pt }
h2, h3, caption, .introduction { break-after: avoid }
figure, tr, li { break-inside: avoid }
h2.new-page { page-break-before: always }
@media screen {
  body { max-width: ${textAreaOf(paper).width}mm; margin: 10mm auto; padding: 0 5mm }
  h1, p.contents { margin-top: 20pt }
  h2.new-page { margin-top: 24pt; padding-top: 24pt; border-top: 1px solid ${look.rule} }
  a:hover { text-decoration: underline }
  figure { overflow-x: auto }
}
@media print { body { margin: 0 } h2.new-page { margin-top: 0 } table { width: calc(100% - 1px) } }
@page {
  size: ${width}mm ${height}mm;
  margin: ${PAGE_MARGIN}mm;
  @top-left { content: '' }
  @bottom-left { content: ${quoteCss(footerTitle(title))}; ${footer} }
  @bottom-right { content: 'Page ' counter(page) ' of ' counter(pages); white-space: nowrap; ${footer} }
}
${cover ? "@page :first { @bottom-left { content: '' } @bottom-right { content: '' } }" : ''}
`;
}

/** A CSS string that can end neither itself nor its style element. */
function quoteCss(text: string): string {
  return `"${text.replace(/[^\p{L}\p{N} ]/gu, (mark) => `\\${mark.codePointAt(0)?.toString(16)} `)}"`;
}
