import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isToDo } from '#core/model/unknownFields.ts';
import type { Finding, Severity } from '#core/rules/rule.ts';
import { queryMatcher, toSearchText } from '#core/rules/searchRules.ts';
import { countSeverities } from './countFindings.ts';
import { groupByCause } from './groupByCause.ts';

/** How the list is grouped. `none` is a flat list, most severe first. */
export type Grouping = 'none' | 'element' | 'rule';

/** The lower-case documentation text of each rule, by rule id. Pages that are not loaded are not searched. */
export type RuleTexts = ReadonlyMap<string, string>;

const NO_PAGES: RuleTexts = new Map();

/** Which findings are shown. */
export interface FindingsFilter {
  /** Every word, or a synonym of it, must occur in title, message, element, rule id, remedy or the page of the rule. */
  readonly query: string;
  readonly hiddenSeverities: ReadonlySet<Severity>;
  /** Limits the list to rules of one element kind (the prefix of the rule id). Undefined for all kinds. */
  readonly kind: string | undefined;
  /** Limits the list to these elements, with a label for the filter. */
  readonly only: { readonly label: string; readonly elementIds: ReadonlySet<ElementId> } | undefined;
  readonly showsWaived: boolean;
}

/** A finding in the list. Its key is unique, and stable for as long as the finding exists. */
export interface FindingEntry {
  readonly key: string;
  readonly finding: Finding;
  /** The other findings with the same cause, which this entry stands for. */
  readonly alike?: readonly Finding[];
}

export interface FindingGroup {
  readonly key: string;
  readonly kind: 'all' | 'element' | 'rule' | 'to-do' | 'waived';
  readonly title: string;
  /** The text after the title: the type and location of an element, or the id of a rule. */
  readonly detail: string;
  readonly entries: readonly FindingEntry[];
  readonly counts: Readonly<Record<Severity, number>>;
}

/** The findings as the panel shows them. */
export interface Arrangement {
  /** The groups in display order. The to-do list and the waived findings come last. */
  readonly groups: readonly FindingGroup[];
  /** The number of active findings that pass the filter. */
  readonly shown: number;
  /** The number of active findings, which are those that are not waived. */
  readonly active: number;
  readonly waived: number;
  /** The number of active findings for each element kind (the prefix of the rule id). */
  readonly kinds: readonly { readonly id: string; readonly count: number }[];
}

/** True if the filter lets everything through. */
export function isEmptyFilter(filter: FindingsFilter): boolean {
  return (
    filter.query.trim() === '' &&
    filter.hiddenSeverities.size === 0 &&
    filter.kind === undefined &&
    filter.only === undefined &&
    filter.showsWaived
  );
}

/** Filters and groups findings. They keep their order, and the groups follow the order of their first findings. */
export function arrangeFindings(
  findings: readonly Finding[],
  index: DesignIndex,
  {
    filter,
    grouping,
    pages = NO_PAGES,
  }: { readonly filter: FindingsFilter; readonly grouping: Grouping; readonly pages?: RuleTexts },
): Arrangement {
  const isActive = (finding: Finding): boolean => finding.waived === undefined && !isToDo(finding);
  const entriesOf = (some: readonly Finding[]): FindingEntry[] =>
    withKeys(grouping === 'none' ? groupByCause(some) : some.map((one) => [one]));
  const active = entriesOf(findings.filter(isActive)).map(({ finding }) => finding);
  const matches = queryMatcher(filter.query);
  const passing = entriesOf(
    findings.filter(
      (finding) =>
        passes(finding, filter) &&
        (filter.query.trim() === '' || matches(searchText(finding) + (pages.get(finding.ruleId) ?? ''))),
    ),
  );
  const shown = passing.filter(({ finding }) => isActive(finding));
  const toDo = passing.filter(({ finding }) => isToDo(finding));
  const waived = filter.showsWaived ? passing.filter(({ finding }) => finding.waived !== undefined) : [];
  const groups = groupBy(shown, ({ finding }) =>
    grouping === 'none' ? 'all' : grouping === 'rule' ? `rule ${finding.ruleId}` : `element ${finding.elementId}`,
  );
  return {
    groups: [
      ...[...groups].map(([key, entries]) => makeGroup(key, entries, grouping, index)),
      ...closingGroup({ kind: 'to-do', title: 'To do', detail: 'values to enter before the deployment' }, toDo),
      ...closingGroup({ kind: 'waived', title: 'Waived', detail: 'accepted with a reason' }, waived),
    ],
    shown: shown.length,
    active: active.length,
    waived: findings.filter((finding) => finding.waived !== undefined).length,
    kinds: [...groupBy(active, kindOf)]
      .map(([id, some]) => ({ id, count: some.length }))
      .toSorted((a, b) => (a.id < b.id ? -1 : 1)),
  };
}

/** A key that identifies a finding within a design. Only exact duplicates share one. */
export function findingKey({ ruleId, elementId, message }: Finding): string {
  return `${ruleId} ${elementId} ${message}`;
}

function withKeys(groups: readonly (readonly [Finding, ...Finding[]])[]): FindingEntry[] {
  const seen = new Map<string, number>();
  return groups.map(([finding, ...alike]) => {
    const key = findingKey(finding);
    const twin = (seen.get(key) ?? 0) + 1;
    seen.set(key, twin);
    return { key: twin === 1 ? key : `${key} (${twin})`, finding, ...(alike.length > 0 && { alike }) };
  });
}

function kindOf({ ruleId }: Finding): string {
  return ruleId.slice(0, ruleId.indexOf('/'));
}

function passes(finding: Finding, { hiddenSeverities, kind, only }: FindingsFilter): boolean {
  if (hiddenSeverities.has(finding.severity)) return false;
  if (kind !== undefined && kindOf(finding) !== kind) return false;
  return !only || only.elementIds.has(finding.elementId);
}

const searchText = memoize(({ title, message, elementName, ruleId, remedy }: Finding) =>
  toSearchText(title, message, elementName, ruleId, remedy),
);

function makeGroup(
  key: string,
  entries: readonly FindingEntry[],
  grouping: Grouping,
  index: DesignIndex,
): FindingGroup {
  const first = entries[0]?.finding;
  const counts = countSeverities(entries.map(({ finding }) => finding));
  if (grouping === 'none' || !first) return { key, kind: 'all', title: 'Findings', detail: '', entries, counts };
  if (grouping === 'rule') return { key, kind: 'rule', title: first.title, detail: first.ruleId, entries, counts };
  const element = index.get(first.elementId);
  const type = element && (index.catalog.get(element.type)?.label ?? element.type);
  const parent = element && index.parentOf(element);
  return {
    key,
    kind: 'element',
    title: first.elementName || 'unnamed',
    detail: type === undefined ? '' : parent && parent.name !== '' ? `${type} in ${parent.name}` : type,
    entries,
    counts,
  };
}

function closingGroup(
  heading: Pick<FindingGroup, 'kind' | 'title' | 'detail'>,
  entries: readonly FindingEntry[],
): readonly FindingGroup[] {
  const counts = { error: 0, warning: 0, info: 0 };
  return entries.length === 0 ? [] : [{ ...heading, key: heading.kind, entries, counts }];
}
