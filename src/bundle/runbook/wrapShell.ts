export const LINE_WIDTH = 120;

/** A shell word. It does not match quotes that contain a command substitution, in which further quotes could be nested. */
const WORD = /(?:[^ '"\\#`]|\\.|'[^']*'|"(?:[^"\\$`]|\\.|\$(?!\())*")+/gs;

/**
 * Breaks the long lines of shell code without changing its meaning. The messages of `fail`, `caution`, `confirm` and `need_consent` become several
 * arguments, which these functions join. From a quote that continues on the next line, the code stays as it is.
 */
export function wrapShell(code: string): string {
  let isInQuote = false;
  const wrapLine = (line: string): string => {
    isInQuote ||= /['"]/.test(line.replace(/\\.|'[^']*'|"(?:[^"\\]|\\.)*"/gs, ''));
    if (isInQuote || line.length <= LINE_WIDTH || line.replace(WORD, '').trim() !== '') return line;
    const margin = /^ */.exec(line)?.[0] ?? '';
    const words = (line.match(WORD) ?? []).flatMap((word, at, all) =>
      /^(?:fail|caution)$/.test(all[at - 1] ?? '') || /^(?:confirm|need_consent)$/.test(all[at - 2] ?? '')
        ? splitMessage(word)
        : word,
    );
    const lines = fill(joinKeywords(words), LINE_WIDTH - margin.length - 6);
    return margin + lines.join(` \\\n${margin}    `);
  };
  return code.split('\n').map(wrapLine).join('\n');
}

/** Keeps the end of a condition on one line. A dry run finds the commands of a step by it. */
function joinKeywords(words: readonly string[]): readonly string[] {
  const at = words.lastIndexOf('then') - (words.at(-4) === 'skip;' ? 5 : 1);
  return at < 0 ? words : [...words.slice(0, at), words.slice(at).join(' ')];
}

function splitMessage(word: string): readonly string[] {
  if (!/^'(?:[^']|'(?:\\['\\])+')*'$|^"[^"\\{]*"$/.test(word)) return [word];
  const quote = word.charAt(0);
  // As in `quoteShell`, no backslash may come before a closing quote.
  return fill(word.slice(1, -1).split(/(?<!\\) /), LINE_WIDTH - 30).map((part) => quote + part + quote);
}

function fill(words: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
