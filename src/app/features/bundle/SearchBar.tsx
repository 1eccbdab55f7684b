import { CaseSensitive, ChevronDown, ChevronUp, Search, WholeWord } from 'lucide-react';
import { useId } from 'react';
import { IconButton } from '../../ui/IconButton.tsx';
import { testIds } from '../../ui/testIds.ts';
import { searchFor, useBundleView } from './bundleView.ts';
import type { Hits } from './useHits.ts';

const TOGGLE = 'size-7! aria-pressed:bg-accent-soft aria-pressed:text-accent max-lg:size-9!';

/** Searches all files. Enter goes to the next hit, and Shift+Enter to the previous one. */
export function SearchBar({ found }: { readonly found: Hits }) {
  const id = useId();
  const { hits, isCut } = found;
  const { search, hit } = useBundleView();
  const hasQuery = search.query.trim() !== '';
  return (
    <div role="search" aria-label="Files" className="flex shrink-0 items-center gap-1 border-b border-line px-3 py-1.5">
      <div className="relative min-w-0 flex-1">
        <label htmlFor={id} className="sr-only">
          Search all files
        </label>
        <Search
          aria-hidden="true"
          size={13}
          className="pointer-events-none absolute top-1/2 left-2 -translate-y-1/2 text-faint"
        />
        <input
          id={id}
          type="search"
          data-test={testIds.fileSearch}
          value={search.query}
          placeholder="Search all files"
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => searchFor({ query: event.target.value })}
          onKeyDown={(event) => {
            if (event.key === 'Escape' && search.query !== '') searchFor({ query: '' });
            else if (event.key === 'Enter') found.step(event.shiftKey ? -1 : 1);
            else return;
            event.preventDefault();
          }}
          className="min-h-7 w-full rounded-md border border-line-strong bg-surface pr-1.5 pl-6.5 text-sm max-lg:min-h-9"
        />
      </div>
      {hasQuery && (
        <span role="status" className="shrink-0 px-1 text-xs whitespace-nowrap text-muted tabular-nums">
          {formatHits(hits.length, isCut, hit)}
        </span>
      )}
      <IconButton
        icon={CaseSensitive}
        label="Match case"
        aria-pressed={search.matchCase}
        className={TOGGLE}
        onClick={() => searchFor({ matchCase: !search.matchCase })}
      />
      <IconButton
        icon={WholeWord}
        label="Whole words"
        aria-pressed={search.wholeWord}
        className={TOGGLE}
        onClick={() => searchFor({ wholeWord: !search.wholeWord })}
      />
      <IconButton
        icon={ChevronUp}
        label="Previous match"
        className={TOGGLE}
        disabled={hits.length === 0}
        onClick={() => found.step(-1)}
      />
      <IconButton
        icon={ChevronDown}
        label="Next match"
        className={TOGGLE}
        disabled={hits.length === 0}
        onClick={() => found.step(1)}
      />
    </div>
  );
}

function formatHits(count: number, isCut: boolean, hit: number | undefined): string {
  if (count === 0) return 'No matches';
  const all = isCut ? `${count}+` : `${count}`;
  return hit === undefined ? `${all} ${count === 1 ? 'hit' : 'hits'}` : `${hit + 1} of ${all}`;
}
