import type { SourceLine } from '#core/model/imported.ts';
import type { Command } from '#formats/config/command.ts';
import { splitWords } from '#formats/config/splitWords.ts';
import { WRAPPER } from './programs.ts';

export interface Call extends Command {
  /** True if it writes its output to a file. */
  readonly writesFile: boolean;
  /** True if an argument has a variable or a substitution whose value is not known. */
  readonly needsShell: boolean;
}

/** The most words that one pair of braces is expanded to. */
const MAX_EXPANDED = 1_000;
const WRAPPED = new RegExp(`^${WRAPPER}`);
/** `$id` and `$role` are part of the syntax of crmsh. */
export const UNEXPANDED = /\$(?!id\b|role\b)[{(\w]|`/;

/**
 * Splits a command line into calls, without comments, redirections and wrappers such as `sudo`. It expands the given variables, and braces.
 *
 * @throws ConfigError if a quote is not closed.
 */
export function splitCalls(line: string, at: SourceLine, variables: ReadonlyMap<string, string>): readonly Call[] {
  // Blogs and word processors change quotes and dashes.
  const code = line
    .replace(/[“”″]/g, '"')
    .replace(/[‘’]/g, "'")
    .replace(/(;|&&)(?=(?:sudo )?(?:pcs|crm|gluster) )/g, ' $1 ')
    .replace(/ [–—](?=[a-z]{2})/g, ' --')
    .replace(/\s#(?!uname|kind|id\b|ra-|cluster-name|site-name)[^"]{0,400}$/, '')
    .replace(/^((?:sudo )?ssh \S+ )(["'])(.*)\2$/, '$1$3')
    .replace(/'[^']*'|\$(?:\{(\w+)\}|(\w+))/g, (text: string, braced?: string, plain?: string) => {
      return variables.get(braced ?? plain ?? '') ?? text;
    })
    .replace(/"[^"]*"|'[^']*'|[^\s"']+/g, (word) => (/^["']|[=$]/.test(word) ? word : expandBraces(word)));
  const calls: string[][] = [[]];
  for (const word of splitWords(code, at)) {
    const ends = word.endsWith(';') || /^(?:&&?|\|\|?)$/.test(word);
    const own = ends ? word.slice(0, word.endsWith(';') ? -1 : 0) : word;
    if (own !== '' || !ends) calls.at(-1)?.push(own.replace(/^\\([#$])/, '$1'));
    if (ends) calls.push([]);
  }
  return calls.flatMap((call) => {
    const wrappers = WRAPPED.exec(call.slice(0, 20).join(' ').slice(0, 400))?.[0] ?? '';
    const [path, ...all] = call.slice(wrappers.split(' ').length - 1);
    if (path === undefined) return [];
    const redirection = all.findIndex((word) => /^(?:[\d&]?>|<<)/.test(word));
    const words = redirection < 0 ? all : all.slice(0, redirection);
    const program = path.slice(path.lastIndexOf('/') + 1).replace(/^g$/, 'gluster');
    const target = all.slice(words.length, words.length + 2).join('');
    const writesFile = /^1?>>?(?![>&]|\/dev\/null|\/tmp\/)/.test(target) && /^(?:echo|printf|cat)$/.test(program);
    return { program, words, at: { ...at }, writesFile, needsShell: words.some((word) => UNEXPANDED.test(word)) };
  });
}

/** Expands `server{1..4}` and `brick{a,b}`. A word that would give too many words is returned as it is. */
function expandBraces(word: string): string {
  if (word.length > 400 || !word.includes('{')) return word;
  let words = [''];
  for (const part of word.split(/(\{[^{}]*\})/)) {
    const choices = choicesOf(part);
    if (words.length * choices.length > MAX_EXPANDED) return word;
    words = words.flatMap((start) => choices.map((choice) => start + choice));
  }
  return words.join(' ');
}

function choicesOf(part: string): readonly string[] {
  const [, from, to] = /^\{(\d{1,3})\.\.(\d{1,3})\}$/.exec(part) ?? [];
  if (from === undefined || Number(to) < Number(from))
    return /^\{.*,/.test(part) ? part.slice(1, -1).split(',') : [part];
  const width = from.startsWith('0') ? from.length : 0;
  return Array.from({ length: Number(to) - Number(from) + 1 }, (_, step) =>
    `${Number(from) + step}`.padStart(width, '0'),
  );
}
