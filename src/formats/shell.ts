/** Quotes one word for a POSIX shell: bare where that is safe, else in single quotes. */
export function quoteShell(word: string): string {
  return /^[A-Za-z0-9/_.,:=+@%-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** A command with each of its words quoted. */
export function shellCommand(...words: readonly (string | number)[]): string {
  return words.map((word) => quoteShell(String(word))).join(' ');
}
