import { Search, Wrench, X } from 'lucide-react';
import { useId } from 'react';
import type { CheckedAnalysis } from '#engine/addRules.ts';
import { isEmptyFilter, type Arrangement, type Grouping } from '../../state/findings/arrangeFindings.ts';
import { activeEntries } from '../../state/findings/findingRows.ts';
import {
  clearFilter,
  filterFindings,
  groupFindings,
  withoutMissingElements,
  useFindingsView,
} from '../../state/findings/findingsView.ts';
import { useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { testIds } from '../../ui/testIds.ts';
import { previewAllFixes } from './resolveFinding.ts';
import { SeverityChips } from './SeverityChips.tsx';

const GROUPINGS: Readonly<Record<Grouping, string>> = {
  none: 'By severity',
  element: 'By element',
  rule: 'By rule',
};

const SELECT =
  'min-h-7 min-w-0 rounded-md border border-line bg-surface px-1.5 text-xs text-ink hover:bg-hover max-lg:min-h-9';

/** The search, grouping and filter controls, with the number of matching findings. */
export function FindingsFilterBar({
  analysis,
  arrangement,
}: {
  readonly analysis: CheckedAnalysis;
  readonly arrangement: Arrangement;
}) {
  const { filter: wanted, grouping } = useFindingsView();
  const filter = withoutMissingElements(wanted, analysis);
  const isViewer = useEditor((state) => state.readOnly === 'viewer');
  const fixable = activeEntries(arrangement).filter(({ finding }) => finding.fix).length;
  return (
    <div role="search" aria-label="Findings" className="flex shrink-0 flex-col gap-1.5 border-b border-line px-3 py-2">
      <div className="flex flex-wrap gap-1.5">
        <SearchBox query={filter.query} />
        <select
          aria-label="Sort and group"
          className={SELECT}
          value={grouping}
          onChange={(event) => {
            const chosen = event.target.value;
            if (isGrouping(chosen)) groupFindings(chosen);
          }}
        >
          {Object.entries(GROUPINGS).map(([id, label]) => (
            <option key={id} value={id}>
              {label}
            </option>
          ))}
        </select>
        <select
          aria-label="Category"
          className={SELECT}
          value={filter.kind ?? ''}
          onChange={({ target: { value } }) => filterFindings({ kind: value === '' ? undefined : value })}
        >
          <option value="">All categories</option>
          {kindsOf(arrangement, filter.kind).map(({ id, count }) => (
            <option key={id} value={id}>
              {id} ({count})
            </option>
          ))}
        </select>
      </div>
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1.5">
        <SeverityChips findings={analysis.findings} filter={filter} waived={arrangement.waived} />
        {filter.only && (
          <span className="flex max-w-full items-center gap-0.5 rounded-full bg-accent-soft pl-2.5 text-xs font-medium text-accent">
            <span className="truncate">Only {filter.only.label}</span>
            <IconButton
              icon={X}
              label={`Remove the filter for ${filter.only.label}`}
              className="size-6! text-accent! max-lg:size-8!"
              onClick={() => filterFindings({ only: undefined })}
            />
          </span>
        )}
        <span role="status" data-test={testIds.findingsShown} className="ml-auto text-xs text-muted tabular-nums">
          {arrangement.shown} of {arrangement.active} shown
        </span>
        {!isViewer && fixable > 1 && (
          <Button
            size="small"
            title="Preview the fixes before applying them"
            onClick={() => previewAllFixes(arrangement)}
          >
            <Wrench aria-hidden="true" size={12} /> Fix all…
          </Button>
        )}
        {!isEmptyFilter(filter) && (
          <Button look="word" size="small" onClick={clearFilter}>
            Clear filter
          </Button>
        )}
      </div>
    </div>
  );
}

/** The kinds offered by the filter. The chosen kind stays listed after its last finding is resolved. */
function kindsOf({ kinds }: Arrangement, chosen: string | undefined): Arrangement['kinds'] {
  const isListed = chosen === undefined || kinds.some(({ id }) => id === chosen);
  return isListed ? kinds : [...kinds, { id: chosen, count: 0 }];
}

function isGrouping(text: string): text is Grouping {
  return Object.hasOwn(GROUPINGS, text);
}

function SearchBox({ query }: { readonly query: string }) {
  const id = useId();
  return (
    <div className="relative min-w-0 flex-1 max-sm:basis-full">
      <label htmlFor={id} className="sr-only">
        Search findings
      </label>
      <Search
        aria-hidden="true"
        size={13}
        className="pointer-events-none absolute top-1/2 left-2 -translate-y-1/2 text-faint"
      />
      <input
        id={id}
        type="search"
        value={query}
        placeholder="Search"
        onChange={(event) => filterFindings({ query: event.target.value })}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || query === '') return;
          event.preventDefault();
          filterFindings({ query: '' });
        }}
        className="min-h-7 w-full rounded-md border border-line-strong bg-surface pr-1.5 pl-6.5 text-sm max-lg:min-h-9"
      />
    </div>
  );
}
