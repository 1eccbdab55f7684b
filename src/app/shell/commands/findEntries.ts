import { rankEntry } from '#core/search/matchWords.ts';

export interface ListEntry {
  /** The heading that the entry is listed under. */
  readonly group: string;
  /** Unique in the list. */
  readonly id: string;
  readonly label: string;
  /** The element's name, if the entry is an element. */
  readonly name?: string;
  /** The shortcut, type or date that is shown beside the label. */
  readonly detail?: string | undefined;
  /** Additional search terms. */
  readonly words?: string | undefined;
  /** The entry replaces the open design, so it ranks below commands that act on the open design. */
  readonly isReplacing?: boolean;
  /** The entry deletes elements, so it is matched only by word prefix. */
  readonly isDestructive?: boolean | undefined;
  run(): void;
}

/** A heading with its entries. */
export interface EntryGroup {
  readonly heading: string;
  readonly entries: readonly ListEntry[];
  /** The number of further matches that are not shown. */
  readonly more: number;
}

/** The rank of an entry that replaces the design: below other matches of the label, but above matches of search terms only. */
const REPLACING = 0.4;

/** The most entries shown in one group. A longer query finds the rest. */
const MAX = 40;

/** The entries that match a query, in groups. Groups and entries are sorted by best match. An empty query keeps the given order. */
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
  return rankEntry(wordsOf(entry), search, entry.isDestructive) * (entry.isReplacing === true ? REPLACING : 1);
}

/** "Cluster 1 cluster" and "kolab drbd" mean the element with that name and type, not an action that mentions both. */
function isNameAndType({ name, detail }: ListEntry, search: string): boolean {
  const needle = search.trim().toLowerCase();
  return name !== undefined && needle.length > name.length && `${name} ${detail}`.toLowerCase().startsWith(needle);
}

function wordsOf({ label, detail, name, words }: ListEntry): string[] {
  return [label, detail ?? '', ...(name === undefined ? [] : [name]), words ?? ''];
}
