import { HTML_LABEL } from './dotAst.ts';
import { readDotText, singleLine } from './dotText.ts';

/** What the escapes of a label stand for. */
export interface LabelOwner {
  readonly name: string;
  readonly graph: string;
  readonly tail?: string;
  readonly head?: string;
  /** True if the label is a list of fields. */
  readonly isRecord?: boolean;
  /** The direction of the graph, which turns the fields of a record. */
  readonly direction?: 'LR' | 'TB';
}

/** Separates the cells of a row in a line of text. */
export const CELL_SEPARATOR = ' | ';

/** The lines of text that a label attribute shows, without markup. The cells in a row of a table or record share a line. Blank lines are kept. */
export function labelLines(attributes: Readonly<Record<string, string>>, name: string, owner: LabelOwner): string[] {
  const [html, label = ''] = [attributes[`${name}:html`], attributes[name]];
  const rows = html !== undefined ? htmlRows(html) : owner.isRecord === true ? recordRows(label, owner) : [[label]];
  return rows.flatMap((cells) => joinCells(cells.map((cell) => readDotText(cell, owner))));
}

/** Puts the first lines of all cells side by side, then the second lines, and so on. */
function joinCells(cells: readonly string[]): string[] {
  const lines: string[][] = [];
  for (const cell of cells) {
    for (const [at, text] of cell.split('\n').entries()) (lines[at] ??= []).push(singleLine(text));
  }
  return lines.map((texts) => texts.filter(Boolean).join(CELL_SEPARATOR));
}

/** The text of the cells in each row. A nested table interrupts the row that holds it, and a label without a table is one cell. */
function htmlRows(html: string): string[][] {
  return withoutComments(html)
    .split(/<\/?tr\b[^<>]*>/i)
    .map((row) => row.split(/<\/td\b[^<>]*>/i).map(htmlText))
    .filter((cells, _, all) => all.length === 1 || cells.length > 1 || cells[0]?.trim() !== '');
}

function htmlText(html: string): string {
  return html
    .replace(/\s+/g, ' ')
    .replace(/<br\b[^<>]*>/gi, '\n')
    .replace(/<[^<>]*>/g, '');
}

function withoutComments(html: string): string {
  return html.replace(/<!--[^<>]*-->/g, '');
}

function recordRows(label: string, owner: LabelOwner): string[][] {
  const rows: string[][] = [];
  for (const { text, isBeside } of recordFields(label, owner)) {
    if (isBeside) rows.at(-1)?.push(text);
    else rows.push([text]);
  }
  return rows;
}

/** The text of each field of a record, or each cell of a table, that has a port. Graphviz ignores the case of ports in a table. */
export function portTexts(attributes: Readonly<Record<string, string>>, owner: LabelOwner): (port: string) => string {
  const [html, label = ''] = [attributes[HTML_LABEL], attributes['label']];
  const fields = html !== undefined ? tableCells(html) : owner.isRecord === true ? recordFields(label, owner) : [];
  const keyOf = (port: string): string => (html === undefined ? port.trim() : port.toLowerCase());
  const texts = new Map(fields.map(({ port, text }) => [keyOf(port), text] as const).reverse());
  return (port) => (port === '' ? '' : singleLine(readDotText(texts.get(keyOf(port)) ?? '', owner)));
}

interface Field {
  port: string;
  text: string;
  /** The field continues the row of the previous one. */
  readonly isBeside?: boolean;
}

/** A cell that holds a table has no text of its own. */
function tableCells(html: string): Field[] {
  return html.split(/(?=<td\b)/i).map((cell) => ({
    port: /^<td[^<>]*\sport\s*=\s*["']([^"']*)/i.exec(cell)?.[1] ?? '',
    text: htmlRows(cell).flat().join(' '),
  }));
}

/**
 * Splits at the separators that are not escaped. Each pair of braces turns the fields by 90 degrees (graphviz.org, record-based
 * nodes). Fields outside all braces never share a row, so that the first is the name of the node.
 */
function recordFields(label: string, { direction }: LabelOwner): Field[] {
  let field: Field = { port: '', text: '' };
  const fields = [field];
  let [isInPort, depth] = [false, 0];
  for (const [token] of label.matchAll(/\\[\s\S]|[\s\S]/g)) {
    if (token === '<' || token === '>') isInPort = token === '<';
    else if ('{|}'.includes(token)) {
      const isBeside = token === '|' && depth > 0 && depth % 2 === (direction === 'LR' ? 1 : 0);
      fields.push((field = { port: '', text: '', isBeside }));
      if (token !== '|') depth += token === '{' ? 1 : -1;
    } else field[isInPort ? 'port' : 'text'] += token;
  }
  return fields;
}
