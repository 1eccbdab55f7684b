import { allow } from '#core/edits/verdict.ts';
import type { Entry, EntryPlan } from '#hosts/planEntry.ts';
import type { Pasted } from '#hosts/readPaste.ts';
import { newId } from '#platform/newId.ts';
import { planPending, type PendingChanges } from '../state/jobs/planHosts.ts';
import { openDialog, useShell } from '../state/shellState.ts';
import { applyVerdict, currentDesign, select, useEditor } from '../state/store.ts';
import { createStore } from '../ui/createStore.ts';
import { startOver } from './startFrom.ts';

/** A sheet with more lines than this is planned in a worker, and always waits until the user applies it. */
export const LONG_SHEET = 30;

const NONE: PendingChanges = { entry: [], choices: new Map(), idStem: '' };

/** The pending changes by design id. They are kept when the dialog closes, so that no input is lost. */
const usePending = createStore<Readonly<Record<string, PendingChanges>>>(() => ({}));

export function usePendingChanges(): PendingChanges {
  const designId = useEditor((state) => state.designId);
  return usePending((pending) => pending[designId] ?? NONE);
}

function update(change: (pending: PendingChanges) => Partial<PendingChanges>): PendingChanges {
  const { designId } = useEditor.getState();
  const earlier = usePending.getState()[designId] ?? NONE;
  const pending = { ...earlier, ...change(earlier) };
  usePending.setState({ [designId]: pending });
  return pending;
}

/** Also forgets the choices for columns, which may have been the mistake. */
export function discardPendingChanges(): void {
  update(() => NONE);
}

export function hasLongSheet({ entry }: PendingChanges): boolean {
  return entry.some((part) => 'text' in part && part.text.trimEnd().split(/\r\n?|\n/).length > LONG_SHEET);
}

export function chooseColumn(title: string, target: string): void {
  update(({ choices }) => ({ choices: new Map([...choices, [title, target]]) }));
}

/** Includes rows of the latest sheet, or leaves them out. */
export function includeRows(lines: readonly number[], isIncluded: boolean): void {
  update(({ entry }) => {
    const at = entry.findLastIndex((part) => 'text' in part);
    const sheet = entry[at] as Pasted;
    const included = new Map([...(sheet.included ?? []), ...lines.map((line) => [line, isIncluded] as const)]);
    return { entry: entry.with(at, { ...sheet, included }) };
  });
}

function addPending(added: Entry[number]): PendingChanges {
  // A sheet that is pasted at the same place again is a corrected one.
  const placeOf = (part: Entry[number]): unknown =>
    'text' in part ? `${part.start?.rowIndex ?? 0} ${part.start?.columnIndex ?? 0}` : part;
  return update(({ entry, idStem }) => ({
    entry: [...entry.filter((part) => placeOf(part) !== placeOf(added)), added],
    // What was typed for the new servers of an earlier sheet must not reach those of this one.
    idStem: idStem === '' || entry.some((part) => placeOf(part) === placeOf(added)) ? newId('') : idStem,
  }));
}

/** Shows a list of hosts in the host table, where the user confirms it. From the start page, it goes into an empty design. */
export function openHostList(sheet: Pasted): void {
  const [{ elements }, shell] = [currentDesign(), useShell.getState()];
  if (shell.startOver === elements || (Object.keys(elements).length === 0 && !shell.startedEmpty)) startOver();
  addPending(sheet);
  openDialog({ name: 'hosts' });
}

/**
 * Adds to the pending changes, and applies all of them as one undo step if they are valid together. A sheet that is long or needs a review, and values
 * without a cell, wait for `applyPending`. Returns the keys of the cells that changed as a consequence, or undefined if nothing is applied.
 */
export function enterChanges(added: Entry[number]): readonly string[] | undefined {
  const pending = addPending(added);
  return hasLongSheet(pending) ? undefined : applyPending(planPending(currentDesign(), pending), false);
}

/** Applies the plan of the pending changes, unless it has problems. It returns what `enterChanges` does. */
export function applyPending(
  { problems, unplaced, reading, edit, followed }: EntryPlan,
  confirmed = true,
): readonly string[] | undefined {
  const isOpen = confirmed
    ? unplaced.some(({ line }) => line === undefined)
    : unplaced.length > 0 || reading?.needsReview === true;
  const { selection } = useEditor.getState();
  if (problems.length > 0 || isOpen || !applyVerdict(allow('Change hosts and addresses', edit))) return undefined;
  select(selection.filter((id) => currentDesign().elements[id]));
  update(({ choices }) => ({
    ...NONE,
    choices: new Map([...choices].filter(([title]) => !/^Column \d+$/.test(title))),
  }));
  return followed.map(({ key }) => key);
}
