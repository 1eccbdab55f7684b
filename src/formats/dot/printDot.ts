import type { DotAst, DotDefaults, DotStatement } from './dotAst.ts';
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
    case 'comment':
      return [line(`// ${statement.text}`, ownerId)];
    case 'defaults':
      return [line(`${statement.of}${printAttributes(statement) || ' []'};`, ownerId)];
    case 'node':
      return [line(`${quoteDot(statement.name)}${printAttributes(statement)};`, statement.partId)];
    case 'edge': {
      const { tail, head, partId } = statement;
      return [line(`${quoteDot(tail)} -> ${quoteDot(head)}${printAttributes(statement)};`, partId)];
    }
    case 'subgraph': {
      const { name, statements, partId } = statement;
      const inner = statements.flatMap((one) => linesOf(one, `${indent}${INDENT}`, partId));
      if (name === undefined) return [line(`{ ${inner.map(({ text }) => text.trim()).join(' ')} }`, partId)];
      return [line(`subgraph ${quoteDot(name)} {`, partId), ...inner, line('}', partId)];
    }
  }
}

function printAttributes({ attributes, html }: Pick<DotDefaults, 'attributes' | 'html'>): string {
  const printed = attributes.map(([name, value]) => `${quoteDot(name)}=${quoteDot(value)}`);
  const all = html === undefined ? printed : [`label=<${html}>`, ...printed];
  return all.length === 0 ? '' : ` [${all.join(', ')}]`;
}
