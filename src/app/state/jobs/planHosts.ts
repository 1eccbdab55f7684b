import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { planEntry, type Entry, type EntryPlan } from '#hosts/planEntry.ts';
import { newId } from '#platform/newId.ts';

/** What was entered in the host table and is not applied yet, because some of it is invalid or the user has not confirmed how a sheet is read. */
export interface PendingChanges {
  readonly entry: Entry;
  /** The targets that the user has chosen for column titles. They outlast the entry, so that each is chosen once. */
  readonly choices: ReadonlyMap<string, string>;
  /** Gives the new elements the same ids each time that the entry is planned. */
  readonly idStem: string;
}

export function planPending(design: Design, { entry, choices, idStem }: PendingChanges): EntryPlan {
  const counts = new Map<string, number>();
  const parts = entry.map((part) => ('text' in part ? { ...part, choices } : part));
  return planEntry(engine, design, parts, (type, scope = '') => {
    const stem = `${type}${idStem}-${scope}`;
    counts.set(stem, (counts.get(stem) ?? 0) + 1);
    return `${stem}-${counts.get(stem)}`;
  });
}

/** The same plan as a worker can send it: with the resulting design in place of the edit, and with cells that can be shown but not written. */
export function planHosts({
  design,
  pending,
}: {
  readonly design: Design;
  readonly pending: PendingChanges;
}): Omit<EntryPlan, 'edit'> & { readonly after: Design; readonly idStem: string } {
  const { edit, problems, proposals, followed, reading, ...rest } = planPending(design, pending);
  const shown = { problems, proposals, followed, reading };
  return {
    ...rest,
    idStem: pending.idStem,
    ...(JSON.parse(JSON.stringify(shown)) as typeof shown),
    after: problems.length > 0 ? design : edit(design, newId),
  };
}
