import type { DotAst, DotAttributes, DotStatement } from './dotAst.ts';
import { quoteDot } from './dotText.ts';

/** A line of DOT text, with the part of a diagram that it is about. */
export interface DotLine {
  readonly text: string;
  readonly partId?: string | undefined;
}

const INDENT = '    ';

/** Prints the graph as deterministic DOT text, with one statement per line and four spaces per level. */
export function printDot(graph: DotAst): string {
  return dotLines(graph)
    .map(({ text }) => `${text}\n`)
    .join('');
}

export function dotLines({ name, statements }: DotAst): DotLine[] {
  return [{ text: `digraph ${quoteDot(name)} {` }, ...statements.flatMap((one) => linesOf(one, INDENT)), { text: '}' }];
}

/** `ownerId` is the part of the subgraph around the statement. */
function linesOf(statement: DotStatement, indent: string, ownerId?: string): DotLine[] {
  const line = (text: string, partId: string | undefined): DotLine => ({ text: `${indent}${text}`, partId });
  switch (statement.statement) {
    case 'assignment':
      return [line(`${quoteDot(statement.name)}=${quoteDot(statement.value)};`, ownerId)];
    case 'defaults':
      return [line(`${statement.of} ${printAttributes(statement.attributes) || '[]'};`, ownerId)];
    case 'node': {
      const { name, attributes, html, partId } = statement;
      const [start, ...rest] = (html === undefined ? '' : ` [label=<${html}>]`).concat(';').split('\n');
      const cells = rest.map((text) => line(text, partId));
      return [line(`${quoteDot(name)}${spaced(attributes)}${start}`, partId), ...cells];
    }
    case 'edge': {
      const { tail, head, attributes, partId } = statement;
      return [line(`${quoteDot(tail)} -> ${quoteDot(head)}${spaced(attributes)};`, partId)];
    }
    case 'subgraph': {
      const { name, statements, partId } = statement;
      return [
        line(name === undefined ? '{' : `subgraph ${quoteDot(name)} {`, partId),
        ...statements.flatMap((inner) => linesOf(inner, `${indent}${INDENT}`, partId)),
        line('}', partId),
      ];
    }
  }
}

function spaced(attributes: DotAttributes): string {
  const printed = printAttributes(attributes);
  return printed && ` ${printed}`;
}

function printAttributes(attributes: DotAttributes): string {
  if (attributes.length === 0) return '';
  return `[${attributes.map(([name, value]) => `${quoteDot(name)}=${quoteDot(value)}`).join(', ')}]`;
}
