import type { Format } from './formats.ts';

/** The formats whose sections are in braces. */
export const BRACED: ReadonlySet<Format | undefined> = new Set(['drbd', 'corosync', 'multipath-conf', 'lsblk']);
const INDENTED: ReadonlySet<Format> = new Set(['pcs', 'crm-mon']);

/** The place of a line in the structure of its section. Both values are line indexes. */
export interface Nesting {
  /** The line that opens the block around it. */
  readonly parent: number | undefined;
  /** The line whose statement it continues, or whose block it closes. */
  readonly head: number | undefined;
}

/** The nesting of each line by braces, indentation and backslashes. It is undefined for blank lines and comments. */
export function nestLines(format: Format, lines: readonly string[]): readonly (Nesting | undefined)[] {
  const open: { readonly index: number; readonly indent: number }[] = [];
  let unfinished: number | undefined;
  let isInComment = false;
  return lines.map((line, index) => {
    const text = line.trim();
    if (text.startsWith('<!--')) isInComment = !/-->\s*<[^!]/.test(text);
    const isComment = isInComment || (/^[#!]/.test(text) && (text.startsWith('#') || format === 'multipath-conf'));
    if (text.includes('-->')) isInComment = false;
    if (text === '' || isComment) return undefined;
    const indent = line.length - line.trimStart().length;
    if (INDENTED.has(format)) while ((open.at(-1)?.indent ?? -1) >= indent) open.pop();
    const parent = open.at(-1)?.index;
    const code = BRACED.has(format) ? codeOf(text) : text;
    const brackets = BRACED.has(format) ? (code.match(format === 'lsblk' ? /[[\]{}]/g : /[{}]/g) ?? []) : [];
    for (const bracket of brackets) {
      if (bracket === '{' || bracket === '[') open.push({ index: unfinished ?? index, indent });
      else open.pop();
    }
    // A line such as `}, {` belongs to the block that it opens.
    const opens = open.at(-1)?.index === index;
    const closes = brackets.length > 0 && /^[\]}]/.test(code);
    const nesting = {
      parent: closes && opens ? open.at(-2)?.index : parent,
      head: unfinished ?? (closes && !opens ? parent : undefined),
    };
    if (INDENTED.has(format)) open.push({ index, indent });
    const continues = code.endsWith('\\') || (format === 'drbd' && !/[;{}]$/.test(code));
    unfinished = continues ? (unfinished ?? index) : undefined;
    return nesting;
  });
}

/** The number of braces that a line opens, minus the number that it closes. */
export function braceBalance(text: string): number {
  const code = codeOf(text);
  return code.split('{').length - code.split('}').length;
}

function codeOf(text: string): string {
  return (text.replace(/"[^"]*"/g, '""').split('#', 1)[0] ?? '').trimEnd();
}
