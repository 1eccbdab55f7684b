/** What a search found, and the words of the query that were left out to find anything. */
export interface Found<Match> {
  readonly matches: readonly Match[];
  readonly ignored: readonly string[];
}

/** Runs a search. If it finds nothing, it runs again without the words that find nothing by themselves. */
export function findLeniently<Match>(search: string, find: (search: string) => readonly Match[]): Found<Match> {
  const matches = find(search);
  if (matches.length > 0) return { matches, ignored: [] };
  const words = search.trim().split(/\s+/);
  const ignored = words.filter((word) => find(word).length === 0);
  const known = words.filter((word) => !ignored.includes(word));
  const others = known.length === 0 || ignored.length === 0 ? [] : find(known.join(' '));
  return { matches: others, ignored: others.length > 0 ? ignored : [] };
}

/** Says which words a search left out. Empty if it used all. */
export function describeIgnored({ ignored }: Found<unknown>): string {
  return ignored.length === 0 ? '' : `Results without “${ignored.join(' ')}”.`;
}
