import type { Finding } from '#core/rules/rule.ts';
import { toSearchText } from '#core/rules/searchRules.ts';
import type { CheckedAnalysis } from '#engine/addRules.ts';
import {
  arrangeFindings,
  type Arrangement,
  type FindingsFilter,
  type Grouping,
  type RuleTexts,
} from './arrangeFindings.ts';
import { findingRows, type FindingRow, type TouchedGroups } from './findingRows.ts';
import { createStore } from '../../ui/createStore.ts';

/** The UI state of the findings panel. It is not saved with the design. */
interface FindingsView {
  readonly filter: FindingsFilter;
  readonly grouping: Grouping;
  readonly touched: TouchedGroups;
  readonly pages: RuleTexts;
  /** The current row, which is the list's tab stop. */
  readonly current: string | undefined;
  /** The row that takes the focus as soon as it is drawn. */
  readonly focusOn: string | undefined;
  /** The findings whose explanation is expanded. */
  readonly explained: ReadonlySet<string>;
  /** The text in the live region for screen readers. */
  readonly announcement: string;
  /** The finding that the user has stepped to in full screen, where a strip stands in for the list. */
  readonly inStrip: string | undefined;
}

/** The filter that shows everything. */
export const EMPTY_FILTER: FindingsFilter = {
  query: '',
  hiddenSeverities: new Set(),
  kind: undefined,
  only: undefined,
  showsWaived: true,
};

export const useFindingsView = createStore<FindingsView>(() => ({
  filter: EMPTY_FILTER,
  grouping: 'none',
  touched: new Map(),
  pages: new Map(),
  current: undefined,
  focusOn: undefined,
  explained: new Set(),
  announcement: '',
  inStrip: undefined,
}));

const set = useFindingsView.setState;

export function filterFindings(part: Partial<FindingsFilter>): void {
  set(({ filter }) => ({ filter: { ...filter, ...part }, focusOn: undefined }));
}

export function clearFilter(): void {
  set({ filter: EMPTY_FILTER });
}

/** Changes how the list is grouped. */
export function groupFindings(grouping: Grouping): void {
  set({ grouping });
}

/** Loads the pages of these findings for the search. Each is loaded once, and one that fails to load is skipped. */
export async function loadPages(findings: readonly Finding[]): Promise<void> {
  const byRule = new Map(findings.map((finding) => [finding.ruleId, finding]));
  const missing = [...byRule].filter(([id]) => !useFindingsView.getState().pages.has(id));
  if (missing.length === 0) return;
  const { loadRuleText } = await import('#engine/rulePages.ts');
  const loaded = await Promise.all(
    missing.map(
      async ([id, finding]) => [id, toSearchText((await loadRuleText(finding).catch(() => undefined)) ?? '')] as const,
    ),
  );
  set(({ pages }) => ({ pages: new Map([...pages, ...loaded]) }));
}

export function openGroup(key: string, open: boolean): void {
  set(({ touched }) => ({ touched: new Map(touched).set(key, open) }));
}

/** Shows a finding over the full-screen diagram, or none. */
export function showInStrip(key: string | undefined): void {
  set({ inStrip: key });
}

/** Announces a keyboard step to screen readers. */
export function announceStep(text: string): void {
  // A live region ignores an identical text, so a repeated one is altered.
  set(({ announcement }) => ({ announcement: announcement === text ? `${text}\u00a0` : text }));
}

/** Makes a row the current one; `takesFocus` moves the keyboard there, too. */
export function goToRow(key: string, takesFocus: boolean): void {
  set({ current: key, ...(takesFocus ? { focusOn: key } : {}) });
}

/** Called by the row that has taken the focus. */
export function clearFocusRequest(): void {
  set({ focusOn: undefined });
}

/** Expands or collapses the explanation of a finding. */
export function toggleExplanation(key: string): void {
  set(({ explained }) => {
    const next = new Set(explained);
    if (!next.delete(key)) next.add(key);
    return { explained: next };
  });
}

let last: { readonly from: readonly unknown[]; readonly arrangement: Arrangement } | undefined;

/** The filtered and grouped findings of an analysis. The same settings return the same object. */
export function arrangementOf(
  analysis: CheckedAnalysis,
  { filter, grouping, pages }: Pick<FindingsView, 'filter' | 'grouping' | 'pages'>,
): Arrangement {
  const from = [analysis.findings, analysis.index, filter, grouping, pages];
  if (last && from.every((part, at) => last?.from[at] === part)) return last.arrangement;
  const arrangement = arrangeFindings(analysis.findings, analysis.index, {
    filter: withoutMissingElements(filter, analysis),
    grouping,
    pages,
  });
  last = { from, arrangement };
  return arrangement;
}

/** The rows on the screen. */
export function rowsOf(analysis: CheckedAnalysis, view: FindingsView): FindingRow[] {
  return findingRows(arrangementOf(analysis, view), view.touched);
}

/** Ignores an element filter whose elements no longer exist, after a deletion or in another design. */
export function withoutMissingElements(filter: FindingsFilter, { index }: CheckedAnalysis): FindingsFilter {
  if (!filter.only || [...filter.only.elementIds].some((id) => index.get(id))) return filter;
  return { ...filter, only: undefined };
}
