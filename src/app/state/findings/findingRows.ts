import type { Arrangement, FindingEntry, FindingGroup } from './arrangeFindings.ts';

/** A row of the list: a group header or a finding. */
export type FindingRow =
  | { readonly kind: 'group'; readonly key: string; readonly group: FindingGroup; readonly isOpen: boolean }
  | (FindingEntry & { readonly kind: 'finding'; readonly group: FindingGroup });

/** The groups that the user has expanded or collapsed. The others use their default. */
export type TouchedGroups = ReadonlyMap<string, boolean>;

/** The waived findings start collapsed, and so does the to-do list of an import. */
export function isGroupOpen(group: FindingGroup, touched: TouchedGroups): boolean {
  return (
    touched.get(group.key) ??
    (group.kind === 'to-do' ? group.entries.every(({ finding }) => finding.isMissingValue) : group.kind !== 'waived')
  );
}

/** The rows from top to bottom. An ungrouped list has no header. */
export function findingRows({ groups }: Arrangement, touched: TouchedGroups): FindingRow[] {
  return groups.flatMap((group): FindingRow[] => {
    const isOpen = group.kind === 'all' || isGroupOpen(group, touched);
    const head = { kind: 'group', key: `group ${group.key}`, group, isOpen } as const;
    const entries = isOpen ? group.entries.map((entry) => ({ ...entry, kind: 'finding' as const, group })) : [];
    return group.kind === 'all' ? entries : [head, ...entries];
  });
}

/** The active findings in display order, including those in collapsed groups. */
export function activeEntries({
  groups,
}: Pick<Arrangement, 'groups'>): (FindingEntry & { readonly group: FindingGroup })[] {
  return groups
    .filter((group) => group.kind !== 'waived')
    .flatMap((group) => group.entries.map((entry) => ({ ...entry, group })));
}

/**
 * The finding after (1) or before (-1) the row `from`, wrapping around. After a group header comes its first finding. Without a
 * row, it returns the first or the last.
 */
export function nextEntry(
  arrangement: Arrangement,
  from: string | undefined,
  direction: 1 | -1,
): (FindingEntry & { readonly group: FindingGroup }) | undefined {
  const entries = activeEntries(arrangement);
  const at = entries.findIndex((entry) => entry.key === from);
  if (at !== -1) return entries.at((at + direction) % entries.length);
  const below = entries.findIndex((entry) => `group ${entry.group.key}` === from);
  if (below !== -1) return direction === 1 ? entries[below] : entries.at(below - 1);
  return entries.at(direction === 1 ? 0 : -1);
}
