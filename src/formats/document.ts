import { PAPER_SIZES, type PaperSize } from '#core/model/documentSettings.ts';
import { stripBidiControls } from '#core/model/stripBidiControls.ts';
import css from './sheet.css?raw';
import { quoteXml } from './xml.ts';

/** A document, independent of the output format. */
export interface Document {
  readonly title: string;
  readonly paper: PaperSize;
  /** Present if the first page is a cover, which also lists the contents. */
  readonly cover?: Cover;
  readonly sections: readonly Section[];
}

export interface Cover {
  readonly subtitle: string;
  readonly customer?: string | undefined;
  readonly author?: string | undefined;
  readonly revision?: string | undefined;
  /** As YYYY-MM-DD. */
  readonly date: string;
}

/** The margin on each side of a page, in millimeters. */
export const PAGE_MARGIN = 20;

/** The size of a page within its margins, in millimeters. */
export function textAreaOf(paper: PaperSize): { readonly width: number; readonly height: number } {
  const { width, height } = PAPER_SIZES[paper];
  return { width: width - 2 * PAGE_MARGIN, height: height - 2 * PAGE_MARGIN };
}

/** A part of a report, independent of the output format. All texts are plain text. */
export interface Section {
  readonly title: string;
  readonly blocks: readonly Block[];
  /** True if the section starts a new page when printed. */
  readonly startsPage?: boolean;
}

export type Block =
  | { readonly type: 'heading'; readonly text: string }
  | ({ readonly type: 'paragraph' } & Passage)
  | { readonly type: 'list'; readonly items: readonly Passage[] }
  /** The first row is the header. The printers number the tables that have a caption. */
  | { readonly type: 'table'; readonly rows: readonly (readonly string[])[]; readonly caption?: string }
  | FigureBlock
  | StackedBar;

/** Text that may have line breaks. `lead` is set in bold before it, with a space between. */
export interface Passage {
  readonly lead?: string | undefined;
  readonly text: string;
}

/** A diagram that Quorate has drawn. The printers number the figures, and print each at its size. */
export interface FigureBlock {
  readonly type: 'figure';
  readonly svg: string;
  /** In CSS pixels. A figure fits the text area, with room for its caption. */
  readonly width: number;
  readonly height: number;
  /** The alternative text. */
  readonly description: string;
  readonly caption: string;
}

export interface StackedBar {
  readonly type: 'bar';
  readonly parts: readonly { readonly label: string; readonly value: number; readonly color: string }[];
}

export function paragraph(text: string): Block {
  return { type: 'paragraph', text };
}

/** A table block, or no block if there are no rows. */
export function table(header: readonly string[], rows: readonly (readonly string[])[], caption?: string): Block[] {
  return rows.length === 0
    ? []
    : [{ type: 'table', rows: [header, ...rows], ...(caption !== undefined && { caption }) }];
}

/** A bulleted list, or no block if there are no items. */
export function list(items: readonly Passage[]): Block[] {
  return items.length === 0 ? [] : [{ type: 'list', items }];
}

export function printDocumentText(title: string, sections: readonly Section[]): string {
  const underlined = (text: string, mark: string): string => `${oneLine(text)}\n${mark.repeat(oneLine(text).length)}`;
  const parts = sections.flatMap((section) => [underlined(section.title, '-'), ...section.blocks.map(blockAsText)]);
  return `${[underlined(title, '='), ...parts].join('\n\n')}\n`;
}

function blockAsText(block: Block): string {
  if (block.type === 'bar') return block.parts.map(({ label }) => `  ${oneLine(label)}`).join('\n');
  if (block.type === 'figure') return oneLine(block.caption);
  if (block.type === 'list') return block.items.map(({ text }) => `- ${oneLine(text)}`).join('\n');
  if (block.type !== 'table') return block.type === 'heading' ? `${oneLine(block.text)}:` : oneLine(block.text);
  const rows = block.rows.map((row) => row.map(oneLine));
  const widths = (rows[0] ?? []).map((_, at) => rows.reduce((width, row) => Math.max(width, row[at]?.length ?? 0), 0));
  return rows
    .map((row) =>
      row
        .map((cell, at) => cell.padEnd(widths[at] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** Removes control characters, so that names from a file cannot control the terminal. */
function oneLine(text: string): string {
  return stripBidiControls(text).replace(/\p{Cc}+/gu, ' ');
}

/** A Content Security Policy that blocks all scripts and external resources, in case a name in the design contains markup. */
const POLICY = "default-src 'none'; style-src 'unsafe-inline'";

/** A standalone HTML page. `body` is markup, and is put in an element of the class `sheet`. */
export function printPage(title: string, body: string): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width">
<title>${quoteXml(title)}</title>
<style>${css}@media screen{body{max-width:1100px;margin:2rem auto;padding:0 1rem}}@media print{body{margin:0}}</style>
</head>
<body>
<main class="sheet">${body}</main>
</body>
</html>
`;
}

/** `svg` is a diagram that Quorate has drawn. */
export interface HtmlFigure {
  readonly svg: string;
  readonly heading: string | undefined;
  readonly caption: string | undefined;
}

/** A part of an HTML document. */
type Part = Section | Block | HtmlFigure;

export function printDocumentHtml(title: string, parts: readonly Part[]): string {
  return printPage(title, [tag('h1', title), ...parts.map(partAsHtml)].join('\n'));
}

function partAsHtml(part: Part): string {
  if ('heading' in part) return figureAsHtml(part);
  if ('type' in part) return blockAsHtml(part);
  const start = part.startsPage === true ? '<section class="new-page">' : '<section>';
  return [start, tag('h2', part.title), ...part.blocks.map(blockAsHtml), '</section>'].join('\n');
}

function figureAsHtml({ svg, heading, caption }: HtmlFigure): string {
  const parts = [
    heading && tag('h2', heading),
    svg.replace(/^<\?xml[^>]*>/, ''),
    caption && tag('figcaption', caption),
  ];
  return `<figure>${parts.join('')}</figure>`;
}

function blockAsHtml(block: Block): string {
  if (block.type === 'table') {
    const rows = block.rows.map(
      (row, at) => `<tr>${row.map((cell) => tag(at === 0 ? 'th' : 'td', cell)).join('')}</tr>`,
    );
    return `<table>\n<thead>${rows[0]}</thead>\n${rows.slice(1).join('\n')}\n</table>`;
  }
  if (block.type === 'figure') return block.svg;
  if (block.type === 'list') return `<ul>${block.items.map(({ text }) => tag('li', text)).join('')}</ul>`;
  if (block.type !== 'bar') return tag(block.type === 'heading' ? 'h3' : 'p', block.text);
  const segments = block.parts.map(({ value, color }) => `<span style="flex:${value};background:${color}"></span>`);
  const keys = block.parts.map(
    ({ label, color }) => `<li><span class="key" style="background:${color}"></span>${quoteXml(label)}</li>`,
  );
  return `<div class="bar">${segments.join('')}</div>\n<ol class="keys">${keys.join('')}</ol>`;
}

function tag(name: string, text: string): string {
  return `<${name}>${quoteXml(stripBidiControls(text))}</${name}>`;
}
