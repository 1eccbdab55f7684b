import { findLeniently, type Found } from '#core/search/findLeniently.ts';
import { rankEntry } from '#core/search/matchWords.ts';
import { BY_FIELD, findFieldOfItem } from '../../commands/searchFields.ts';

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
  /** The entry replaces the open design or leads to a field, so it ranks below commands that act on the open design. */
  readonly isMinor?: boolean;
  /** The entry is listed only as the result of a search. */
  readonly needsSearch?: boolean;
  /** The palette item that the entry adds. Its fields are searched too. */
  readonly itemId?: string | undefined;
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

/** The rank of a minor entry: below other matches of the label, but above matches of search terms only. */
const MINOR = 0.4;

/** The most entries shown in one group. A longer query finds the rest. */
const MAX = 40;

/** The entries that match a query, in groups. Groups and entries are sorted by best match. An empty query keeps the given order. */
export function findEntries(entries: readonly ListEntry[], search: string): readonly EntryGroup[] {
  const ranked = entries
    .map((entry) => {
      const rank = search.trim() === '' ? Number(entry.needsSearch !== true) : rankOf(entry, search);
      const field = rank > 0 || entry.itemId === undefined ? undefined : findFieldOfItem(entry.itemId, search);
      return field === undefined ? { entry, rank } : { entry: { ...entry, detail: field }, rank: BY_FIELD };
    })
    .filter(({ rank }) => rank > 0)
    .toSorted((a, b) => b.rank - a.rank);
  const headings = [...new Set(ranked.map(({ entry }) => entry.group))];
  return headings.map((heading) => {
    const fitting = ranked.flatMap(({ entry }) => (entry.group === heading ? [entry] : []));
    return { heading, entries: fitting.slice(0, MAX), more: Math.max(0, fitting.length - MAX) };
  });
}

/** Like `findEntries`, but without the unknown words if nothing has them all. Such a guess deletes nothing. */
export function searchEntries(entries: readonly ListEntry[], search: string): Found<EntryGroup> {
  const harmless = entries.filter(({ isDestructive }) => isDestructive !== true);
  return findLeniently(search, (text) => findEntries(text === search ? entries : harmless, text));
}

function rankOf(entry: ListEntry, search: string): number {
  if (isNameAndType(entry, search)) return 1;
  return rankEntry(wordsOf(entry), search, entry.isDestructive) * (entry.isMinor === true ? MINOR : 1);
}

/** "Cluster 1 cluster" and "kolab drbd" mean the element with that name and type, not an action that mentions both. */
function isNameAndType({ name, detail }: ListEntry, search: string): boolean {
  const needle = search.trim().toLowerCase();
  return name !== undefined && needle.length > name.length && `${name} ${detail}`.toLowerCase().startsWith(needle);
}

function wordsOf({ label, detail, name, words }: ListEntry): string[] {
  return [label, detail ?? '', ...(name === undefined ? [] : [name]), words ?? ''];
}
