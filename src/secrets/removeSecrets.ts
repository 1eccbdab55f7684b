import { findSecrets } from './findSecrets.ts';

/** The placeholder that replaces a secret. */
export const REMOVED = 'REMOVED';

/** A secret that was removed: the name of its setting and the number of its line. */
export interface RemovedSecret {
  readonly name: string;
  readonly line: number;
}

/** Replaces passwords and other secrets before anything else reads the text. Line numbers stay the same. */
export function removeSecrets(
  original: string,
  replace: (secret: string) => string = () => REMOVED,
): { readonly text: string; readonly secrets: readonly RemovedSecret[] } {
  const secrets = new Map<string, RemovedSecret>();
  let line = 1;
  const statements = statementsOf(original).map((statement) => {
    const parts: string[] = [];
    let copied = 0;
    for (const { name, start, end } of findSecrets(statement)) {
      const before = statement.slice(copied, start);
      const breaks = statement.slice(start, end).match(/\\?\n/g) ?? [];
      line += countBreaks(before);
      secrets.set(`${line} ${name}`, { name, line });
      parts.push(before, replace(statement.slice(start, end).replace(/\\?\n/g, '')), breaks.join(''));
      line += breaks.length;
      copied = end;
    }
    const rest = statement.slice(copied);
    line += countBreaks(rest) + 1;
    return parts.join('') + rest;
  });
  return { text: statements.join('\n'), secrets: [...secrets.values()] };
}

/** Splits a text into lines, but keeps lines joined where a name and its value can be on different lines. */
function statementsOf(text: string): readonly string[] {
  const statements: string[][] = [];
  let [continues, awaitsValue, isInTag, isInString] = [false, false, false, false];
  for (const line of text.split('\n')) {
    if (continues) statements.at(-1)?.push(line);
    else statements.push([line]);
    const code = /^\s*#/.test(line) && !isInString ? '' : line.trimEnd();
    const lastTag = code.slice(Math.max(0, code.lastIndexOf('<')));
    if (code.includes('<')) isInTag = /^<nvpair(\s|$)/.test(lastTag);
    if (lastTag.includes('/>')) isInTag = false;
    if (code !== '') awaitsValue = /^[^#]*shared-secret$|<\/name>$/.test(code);
    const hasOneTripleQuote = code.split(/"""|'''/).length % 2 === 0;
    if (hasOneTripleQuote) isInString = !isInString && /(^|[=[,])[ \t]*("""|''')/.test(code);
    continues = awaitsValue || isInTag || isInString || code.endsWith('\\');
  }
  return statements.map((lines) => lines.join('\n'));
}

function countBreaks(text: string): number {
  return text.split('\n').length - 1;
}
