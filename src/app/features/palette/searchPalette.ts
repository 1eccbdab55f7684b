import type { PaletteItem } from '../../../core/edits/verdict.ts';

/** The items whose label contains every search word. If there are none, sections and hints are searched too. */
export function searchPalette(items: readonly PaletteItem[], search: string): readonly PaletteItem[] {
  const words = search.toLowerCase().split(/\s+/);
  const matches = (text: string): boolean => words.every((word) => text.toLowerCase().includes(word));
  const byLabel = items.filter(({ label }) => matches(label));
  return byLabel.length > 0
    ? byLabel
    : items.filter(({ label, section, hint }) => matches(`${label} ${section} ${hint}`));
}
