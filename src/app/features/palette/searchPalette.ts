import type { PaletteItem } from '#core/edits/verdict.ts';
import { matchWords, rankEntry } from '#core/search/matchWords.ts';
import { BY_FIELD, findFieldOfItem } from '../../commands/searchFields.ts';

export interface FoundItem extends PaletteItem {
  /** The label of the field by which the item was found. */
  readonly field?: string | undefined;
}

/** The items whose label matches the search, best first. If there are none, sections, hints, search terms and fields are searched too. */
export function searchPalette(items: readonly PaletteItem[], search: string): readonly FoundItem[] {
  const byLabel = items.filter(({ label }) => matchWords(label, search) > 0);
  return (byLabel.length > 0 ? byLabel : items)
    .map((item) => {
      const rank = rankEntry([item.label, item.section, item.hint, item.words ?? ''], search);
      const field = rank > 0 ? undefined : findFieldOfItem(item.id, search);
      return { ...item, field, rank: field === undefined ? rank : BY_FIELD };
    })
    .filter(({ rank }) => rank > 0)
    .toSorted((a, b) => b.rank - a.rank);
}
