import {
  USUAL_PAGE_LOOK,
  type Cover,
  type Document,
  type ListBlock,
  type Page,
  type Passage,
  type Section,
  type Span,
  type StackedBar,
} from '../document.ts';
import { imageTag } from '../imageTag.ts';
import { linesOf, oneLine } from '../plainText.ts';
import { quoteXml } from '../xml.ts';
import { columnWidths } from './columnWidths.ts';
import { htmlStyles } from './htmlStyles.ts';
import {
  captionOf,
  CONTENTS,
  factsOf,
  isIntroduction,
  linesOfSpans,
  numberedSections,
  type NumberedBlock,
} from './parts.ts';

/** Blocks all scripts and external resources, in case a name in the design contains markup. */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";

/** A standalone HTML page. */
export function printHtml(document: Document): string {
  const author = oneLine(document.cover?.author ?? '');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width">${author && `\n<meta name="author" content="${quoteXml(author)}">`}
<title>${quoteLine(document.title)}</title>
<style>${htmlStyles(document)}</style>
</head>
<body>
<main>
<header>
${htmlFront(document)}
</header>
${htmlSections(document.sections, document, document.cover !== undefined).join('\n')}
</main>
</body>
</html>
`;
}

/** The markup of the title, or of the cover with the contents. */
export function htmlFront(document: Document): string {
  const { title, cover } = document;
  return [`<h1>${quoteLine(title)}</h1>`, ...(cover ? coverAsHtml(cover, document) : [])].join('\n');
}

/** The markup of each section. It has no style attribute, which the policy of the app would block in the preview. */
export function htmlSections(sections: readonly Section[], page: Page, hasCover: boolean): string[] {
  return numberedSections(sections, hasCover).map(({ title, blocks, startsPage }, at) =>
    [
      '<section>',
      `<h2 id="section-${at + 1}"${startsPage === true ? ' class="new-page"' : ''}>${quoteLine(title)}</h2>`,
      ...blocks.map((block, position) => blockAsHtml(block, page, isIntroduction(blocks, position))),
      '</section>',
    ].join('\n'),
  );
}

function coverAsHtml(cover: Cover, { sections }: Document): string[] {
  return [
    `<p class="subtitle">${quoteLine(cover.subtitle)}</p>`,
    ...factsOf(cover).map((fact) => `<p class="fact">${passageAsHtml(fact)}</p>`),
    `<nav aria-label="${CONTENTS}"><p class="contents">${CONTENTS}</p>`,
    ...sections.map(({ title }, at) => `<p class="entry"><a href="#section-${at + 1}">${quoteLine(title)}</a></p>`),
    '</nav>',
  ];
}

function blockAsHtml(block: NumberedBlock, page: Page, introduces: boolean): string {
  switch (block.type) {
    case 'heading':
      return `<h3>${quoteLine(block.text)}</h3>`;
    case 'paragraph':
      return `<p${introduces ? ' class="introduction"' : ''}>${passageAsHtml(block)}</p>`;
    case 'list':
      return listAsHtml(block);
    case 'bar':
      return barAsHtml(block);
    case 'figure': {
      // LibreOffice Writer turns inline SVG into text, but keeps an image with a base64 URL and a size.
      const picture = imageTag(block.svg, block.width, block.height, block.description);
      return `<figure><p>${picture}</p><figcaption><p class="caption">${quoteLine(captionOf(block))}</p></figcaption></figure>`;
    }
    case 'table':
      return tableAsHtml(block.rows, page, block.caption === undefined ? undefined : captionOf(block));
  }
}

/** LibreOffice Writer takes the borders and widths from the attributes. */
function tableAsHtml(rows: readonly (readonly string[])[], page: Page, caption: string | undefined): string {
  const widths = columnWidths(rows, page);
  const { look = USUAL_PAGE_LOOK } = page;
  const total = widths.reduce((sum, width) => sum + width, 0);
  const [header = [], ...body] = rows;
  const cell = (text: string): string => `<td>${quoteLines(text)}</td>`;
  const headers = header.map((text) => `<th scope="col" bgcolor="${look.header}">${quoteLines(text)}</th>`);
  return [
    `<table border="1" bordercolor="${look.rule}" cellspacing="0" cellpadding="3" width="100%">`,
    ...(caption === undefined ? [] : [`<caption>${quoteLine(caption)}</caption>`]),
    widths.map((width) => `<col width="${((100 * width) / total).toFixed(2)}%">`).join(''),
    `<thead><tr>${headers.join('')}</tr></thead>`,
    ...body.map((row) => `<tr>${row.map(cell).join('')}</tr>`),
    '</table>',
  ].join('\n');
}

function barAsHtml({ parts }: StackedBar): string {
  const total = parts.reduce((sum, { value }) => sum + value, 0) || 1;
  const strip = (width: number, segments: StackedBar['parts'], unit: number): string => {
    let x = 0;
    const rects = segments.map(({ value, color }) => {
      const share = unit === 0 ? width : value * unit;
      return `<rect x="${(x += share) - share}" width="${share}" height="10" fill="${quoteXml(color)}" stroke="#fff"/>`;
    });
    return imageTag(
      `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} 10">${rects.join('')}</svg>`,
      width,
      10,
      '',
    );
  };
  const keys = parts.map((part) => `<br>${strip(10, [part], 0)} ${quoteLine(part.label)}`);
  return `<figure><p>${strip(600, parts, 600 / total)}${keys.join('')}</p></figure>`;
}

function listAsHtml({ items, start }: ListBlock): string {
  const inner = items.map((item) => `<li>${passageAsHtml(item)}${item.lists?.map(listAsHtml).join('') ?? ''}</li>\n`);
  return start === undefined ? `<ul>\n${inner.join('')}</ul>` : `<ol start="${start}">\n${inner.join('')}</ol>`;
}

function passageAsHtml(passage: Passage): string {
  return linesOfSpans(passage)
    .map((line) => line.map(spanAsHtml).join(''))
    .join('<br>');
}

function spanAsHtml(span: Span): string {
  if (typeof span === 'string') return quoteXml(span);
  const inner = span.spans.map(spanAsHtml).join('');
  return span.type === 'link'
    ? `<a class="link" href="${quoteXml(span.url)}" target="_blank" rel="noreferrer">${inner}</a>`
    : `<${span.type}>${inner}</${span.type}>`;
}

function quoteLines(text: string): string {
  return linesOf(text).map(quoteXml).join('<br>');
}

function quoteLine(text: string): string {
  return quoteXml(oneLine(text));
}
