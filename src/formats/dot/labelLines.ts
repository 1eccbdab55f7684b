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
}

/** The lines of text that a label attribute shows, without markup. Each field of a record and each cell of a table is a line. Blank lines are kept. */
export function labelLines(attributes: Readonly<Record<string, string>>, name: string, owner: LabelOwner): string[] {
  const [html, label = ''] = [attributes[`${name}:html`], attributes[name]];
  const pieces =
    html !== undefined
      ? htmlPieces(html)
      : owner.isRecord === true
        ? recordFields(label).map(({ text }) => text)
        : [label];
  return pieces.flatMap((piece) => readDotText(piece, owner).split('\n')).map(singleLine);
}

function htmlPieces(html: string): string[] {
  return html
    .replace(/<!--[^<>]*-->/g, '')
    .replace(/\s+/g, ' ')
    .split(/<(?:br|\/td)\b[^<>]*>/i)
    .map((piece) => piece.replace(/<[^<>]*>/g, ''));
}

/** The text of each field of a record, or each cell of a table, that has a port. Graphviz ignores the case of ports in a table. */
export function portTexts(attributes: Readonly<Record<string, string>>, owner: LabelOwner): (port: string) => string {
  const [html, label = ''] = [attributes[HTML_LABEL], attributes['label']];
  const fields = html !== undefined ? tableCells(html) : owner.isRecord === true ? recordFields(label) : [];
  const keyOf = (port: string): string => (html === undefined ? port.trim() : port.toLowerCase());
  const texts = new Map(fields.map(({ port, text }) => [keyOf(port), text] as const).reverse());
  return (port) => (port === '' ? '' : singleLine(readDotText(texts.get(keyOf(port)) ?? '', owner)));
}

interface Field {
  port: string;
  text: string;
}

/** A cell that holds a table has no text of its own. */
function tableCells(html: string): Field[] {
  return html.split(/(?=<td\b)/i).map((cell) => ({
    port: /^<td[^<>]*\sport\s*=\s*["']([^"']*)/i.exec(cell)?.[1] ?? '',
    text: htmlPieces(cell).join(' '),
  }));
}

/** Splits at the separators that are not escaped. */
function recordFields(label: string): Field[] {
  let field: Field = { port: '', text: '' };
  const fields = [field];
  let isInPort = false;
  for (const [token] of label.matchAll(/\\[\s\S]|[\s\S]/g)) {
    if (token === '<' || token === '>') isInPort = token === '<';
    else if ('{|}'.includes(token)) fields.push((field = { port: '', text: '' }));
    else field[isInPort ? 'port' : 'text'] += token;
  }
  return fields;
}
