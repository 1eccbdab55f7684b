/** Quotes one word for a POSIX shell: bare where that is safe, else in single quotes. */
export function quoteShell(word: string): string {
  if (/^[A-Za-z0-9/_.,:=+@%-]+$/.test(word)) return word;
  // A backslash before a closing quote also goes outside, where ShellCheck does not take it for an attempt to escape the quote.
  const outside = (text: string): string => `'${text.replace(/./g, '\\$&')}'`;
  return `'${word.replace(/(?<!\\)(?:\\*'|\\+$)/g, outside)}'`;
}

/** For the head of a script that passes on free text, which can contain `$`. */
export const QUOTED_ON_PURPOSE =
  '# shellcheck disable=SC2016 # Option values are single-quoted on purpose and must not expand.';

/** A command with each of its words quoted. */
export function shellCommand(...words: readonly (string | number)[]): string {
  return words.map((word) => quoteShell(String(word))).join(' ');
}
