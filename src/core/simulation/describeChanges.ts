import type { EventDescription } from './behavior.ts';

/** How something stands now, as one sentence. */
export interface Status extends EventDescription {
  /** Whose state it is; the same from event to event. */
  readonly key: string;
  /** True for the state that nobody needs to be told of at the start. */
  readonly isUsual: boolean;
}

/** Sentences that were told last, by key. */
export type ReportedStatuses = Readonly<Record<string, string>>;

/** Tells the standings that differ from what was told last, and gives what is known to the reader from now on. */
export function describeChanges(
  before: ReportedStatuses,
  standings: readonly Status[],
): { readonly told: ReportedStatuses; readonly steps: readonly EventDescription[] } {
  const steps = standings
    .filter(({ key, text, isUsual }) => (Object.hasOwn(before, key) ? before[key] !== text : !isUsual))
    .map(({ elementIds, text, why, mood }): EventDescription => ({ elementIds, text, why, mood }));
  return { told: Object.fromEntries(standings.map(({ key, text }) => [key, text])), steps };
}
