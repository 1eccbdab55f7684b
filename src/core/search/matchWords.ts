import { hasSynonym } from './synonyms.ts';

/** Below every match as typed, but high enough that a synonym in a label ranks above the typed word in a description. */
const BY_SYNONYM = 0.45;

/**
 * Scores a text against a query: 1 for a prefix match, less for a match inside, least if it takes a synonym, and 0 if a word is
 * missing. With `fromBeginnings`, a match inside must start a word.
 */
export function matchWords(text: string, search: string, fromBeginnings = false): number {
  const [haystack, needle] = [text.toLowerCase(), search.trim().toLowerCase()];
  const isWithin = (word: string): boolean =>
    fromBeginnings ? ` ${haystack}`.includes(` ${word}`) : haystack.includes(word);
  if (haystack.startsWith(needle)) return 1;
  if (isWithin(needle)) return 0.8;
  const missing = needle.split(/\s+/).filter((word) => !isWithin(word));
  if (missing.length === 0) return 0.5;
  // The shorter text is the closer match: "node" means "Server" rather than "NFS server".
  return missing.every((word) => hasSynonym(haystack, word)) ? BY_SYNONYM + 0.1 / haystack.length : 0;
}

/**
 * Scores an entry whose first term is its label: 1 if a term equals the query, less for a match in the label, and least for a
 * match in another term.
 */
export function rankEntry(words: readonly string[], search: string, fromBeginnings = false): number {
  const needle = search.trim().toLowerCase();
  if (words.some((word) => word.toLowerCase() === needle)) return 1;
  return Math.max(
    0.9 * matchWords(words[0] ?? '', search, fromBeginnings),
    0.4 * matchWords(words.join(' '), search, fromBeginnings),
  );
}
