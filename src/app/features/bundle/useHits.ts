import { useDeferredValue, useMemo } from 'react';
import { stepHit, useBundleView } from './bundleView.ts';
import { searchFiles, type Search, type SearchResult } from './searchFiles.ts';
import type { ReadFile } from './service/readBundle.ts';

/** What the search has found so far. */
export interface Hits extends SearchResult {
  /** What these are the hits of: while somebody types, it may be a letter behind. */
  readonly search: Search;
  /** Goes on to the next hit of what stands in the search, or back to the one before. */
  step(by: 1 | -1): void;
}

/** Searches all files whenever what is looked for changes, in time that typing leaves over. */
export function useHits(files: readonly ReadFile[]): Hits {
  const wanted = useBundleView(({ search }) => search);
  const search = useDeferredValue(wanted);
  const result = useMemo(() => searchFiles(files, search), [files, search]);
  return {
    ...result,
    search,
    // Who presses Enter right after the last letter means the word, not the list that is still shown.
    step: (by) => stepHit(search === wanted ? result.hits : searchFiles(files, wanted).hits, by),
  };
}
