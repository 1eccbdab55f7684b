import { contentLines, type Located, type Report, type Section } from '../config/source.ts';
import { splitWords } from '../config/splitWords.ts';

/** The arguments of one call of a program. */
export interface Command extends Located {
  readonly words: readonly string[];
}

/**
 * The calls of a program in lines of shell, without redirections and comments.
 *
 * @throws ConfigError
 */
export function commandsOf(section: Section, program: string, report: Report): readonly Command[] {
  return contentLines(section, { join: true }).flatMap(({ text, at }) => {
    const code = text.replace(/\s#(?!uname|kind|id\b|ra-|cluster-name|site-name)[^"]{0,400}$/, '');
    if (/\$[{(A-Za-z]/.test(code.replace(/\$(?:id|role)\b/g, '')))
      report(at, 'This command has a shell variable, which was imported as written.');
    const calls: string[][] = [[]];
    for (const word of splitWords(code, at)) {
      const ends = word.endsWith(';') || word === '&&' || word === '||' || word === '|';
      const own = ends ? word.slice(0, word.endsWith(';') ? -1 : 0) : word;
      if (own !== '') calls.at(-1)?.push(own.replace(/^\\#/, '#'));
      if (ends) calls.push([]);
    }
    return calls.flatMap((call) => {
      const [name, ...words] = call[0] === 'sudo' ? call.slice(1) : call;
      const redirection = words.findIndex((word) => /^[\d&]?>/.test(word));
      return name === program ? { words: redirection < 0 ? words : words.slice(0, redirection), at } : [];
    });
  });
}
