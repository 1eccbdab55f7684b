/** Something that the command list offers. */
export interface ListEntry {
  /** Heading under which it stands. */
  readonly group: string;
  /** Different for each. */
  readonly id: string;
  readonly label: string;
  /** Name by which an element is called, if it is one. */
  readonly name?: string;
  /** Keys, type or date, shown at the side. */
  readonly detail?: string | undefined;
  /** More words by which it is found. */
  readonly words?: string | undefined;
  /** It puts another design in the place of the open one, so that what works on that one goes before it. */
  readonly isReplacing?: boolean;
  /** It takes elements away, and is found only by how its words begin. */
  readonly takesAway?: boolean | undefined;
  run(): void;
}

/** A heading with what stands under it. */
export interface EntryGroup {
  readonly heading: string;
  readonly entries: readonly ListEntry[];
  /** How many more would fit, but are not shown. */
  readonly more: number;
}

/** What replaces the open design goes after all that is called what was searched, yet before what only has it in other words. */
const REPLACING = 0.4;

/** More than this of one kind nobody reads; another letter finds them. */
const MAX = 40;

/**
 * What fits a search, under its headings: the heading with the best entry first, and in it the best entry. Without a
 * search everything stays in the order in which it is given.
 */
export function findEntries(entries: readonly ListEntry[], search: string): readonly EntryGroup[] {
  const ranked = entries
    .map((entry) => ({ entry, rank: search.trim() === '' ? 1 : rankOf(entry, search) }))
    .filter(({ rank }) => rank > 0)
    .toSorted((a, b) => b.rank - a.rank);
  const headings = [...new Set(ranked.map(({ entry }) => entry.group))];
  return headings.map((heading) => {
    const fitting = ranked.flatMap(({ entry }) => (entry.group === heading ? [entry] : []));
    return { heading, entries: fitting.slice(0, MAX), more: Math.max(0, fitting.length - MAX) };
  });
}

function rankOf(entry: ListEntry, search: string): number {
  if (isNameAndType(entry, search)) return 1;
  return rankEntry(wordsOf(entry), search, entry.takesAway) * (entry.isReplacing === true ? REPLACING : 1);
}

/** "Cluster 1 cluster" and "kolab drbd" mean the element with that name and type, not an action that mentions both. */
function isNameAndType({ name, detail }: ListEntry, search: string): boolean {
  const needle = search.trim().toLowerCase();
  return name !== undefined && needle.length > name.length && `${name} ${detail}`.toLowerCase().startsWith(needle);
}

function wordsOf({ label, detail, name, words }: ListEntry): string[] {
  return [label, detail ?? '', ...(name === undefined ? [] : [name]), words ?? ''];
}

/**
 * How well a search fits a text: 1 at its beginning, less within, 0 if a word of the search is missing. `fromBeginnings`:
 * what is within has to begin a word.
 */
export function matchWords(text: string, search: string, fromBeginnings = false): number {
  const [haystack, needle] = [text.toLowerCase(), search.trim().toLowerCase()];
  const isWithin = (word: string): boolean =>
    fromBeginnings ? ` ${haystack}`.includes(` ${word}`) : haystack.includes(word);
  if (haystack.startsWith(needle)) return 1;
  if (isWithin(needle)) return 0.8;
  return needle.split(/\s+/).every(isWithin) ? 0.5 : 0;
}

/**
 * How well a search fits an entry with these words, of which the first is what it is called: 1 only if one of them is what
 * was searched, less if it is in the first, and least if it is in the others.
 */
export function rankEntry(words: readonly string[], search: string, fromBeginnings = false): number {
  const needle = search.trim().toLowerCase();
  if (words.some((word) => word.toLowerCase() === needle)) return 1;
  return Math.max(
    0.9 * matchWords(words[0] ?? '', search, fromBeginnings),
    0.4 * matchWords(words.join(' '), search, fromBeginnings),
  );
}
