import type { PaletteItem } from '#core/edits/verdict.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { matchWords, rankEntry } from '#core/search/matchWords.ts';

/**
 * The items whose label matches the search. If there are none, sections, hints and search terms are searched too. The best match
 * comes first, and the items of a section stay together.
 */
export function searchPalette(items: readonly PaletteItem[], search: string): readonly PaletteItem[] {
  if (search.trim() === '') return items;
  const byLabel = items.filter(({ label }) => matchWords(label, search) > 0);
  const ranked = (byLabel.length > 0 ? byLabel : items)
    .map((item) => ({ item, rank: rankEntry([item.label, item.section, item.hint, item.words ?? ''], search) }))
    .filter(({ rank }) => rank > 0)
    .toSorted((a, b) => b.rank - a.rank)
    .map(({ item }) => item);
  return [...groupBy(ranked, ({ section }) => section).values()].flat();
}
