import { allow } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { planEntry, type Entry, type EntryPlan } from '#hosts/planEntry.ts';
import { newId } from '#platform/newId.ts';
import { applyVerdict, currentDesign, select, useEditor } from '../../state/store.ts';
import { createStore } from '../../ui/createStore.ts';

/** What was entered in the host table and is not applied yet, because some of it is invalid or unclear. */
export interface PendingChanges {
  readonly entry: Entry;
  readonly skipsUnplaced: boolean;
  /** The targets of unknown column titles. They outlast the entry, so that each title is asked for once. */
  readonly choices: ReadonlyMap<string, string>;
  /** Gives the new elements the same ids each time that the entry is planned. */
  readonly idStem: string;
}

const NONE: PendingChanges = { entry: [], skipsUnplaced: false, choices: new Map(), idStem: '' };

/** The pending changes by design id. They are kept when the dialog closes, so that no input is lost. */
const usePending = createStore<Readonly<Record<string, PendingChanges>>>(() => ({}));

export function usePendingChanges(): PendingChanges {
  const designId = useEditor((state) => state.designId);
  return usePending((pending) => pending[designId] ?? NONE);
}

/** Also forgets the choices for columns, which may have been the mistake. */
export function discardPendingChanges(): void {
  usePending.setState({ [useEditor.getState().designId]: NONE });
}

export function planPending(design: Design, { entry, skipsUnplaced, choices, idStem }: PendingChanges): EntryPlan {
  let count = 0;
  const parts = entry.map((part) => ('text' in part ? { ...part, choices } : part));
  const plan = planEntry(engine, design, parts, (type) => `${type}${idStem}-${(count += 1)}`);
  return skipsUnplaced ? { ...plan, unplaced: [] } : plan;
}

/** Stores the target of a column. It takes effect when the user applies the entry. */
export function chooseColumn(title: string, target: string): void {
  const { designId } = useEditor.getState();
  const pending = usePending.getState()[designId] ?? NONE;
  usePending.setState({ [designId]: { ...pending, choices: new Map([...pending.choices, [title, target]]) } });
}

/** Adds to the pending changes, and applies all of them as one undo step if they are valid together. Returns the keys of the cells that changed as a consequence. */
export function enterChanges(added: Entry[number], skipsUnplaced?: boolean): readonly string[] {
  const { designId } = useEditor.getState();
  const earlier = usePending.getState()[designId] ?? NONE;
  // A sheet that is pasted at the same place again is a corrected one.
  const placeOf = (part: Entry[number]): unknown =>
    'text' in part ? `${part.start?.rowIndex ?? 0} ${part.start?.columnIndex ?? 0}` : part;
  const pending = {
    entry: [...earlier.entry.filter((part) => placeOf(part) !== placeOf(added)), added],
    skipsUnplaced: skipsUnplaced ?? earlier.skipsUnplaced,
    choices: earlier.choices,
    idStem: earlier.idStem || newId(''),
  };
  const { problems, unplaced, unknown, edit, followed } = planPending(currentDesign(), pending);
  const isValid = problems.length + unplaced.length === 0 && unknown.every(({ choice }) => choice !== undefined);
  const { selection } = useEditor.getState();
  const isApplied = isValid && applyVerdict(allow('Change hosts and addresses', edit));
  if (isApplied) select(selection.filter((id) => currentDesign().elements[id]));
  const named = new Map([...pending.choices].filter(([title]) => !/^Column \d+$/.test(title)));
  usePending.setState({ [designId]: isApplied ? { ...NONE, choices: named } : pending });
  return isApplied ? followed.map(({ key }) => key) : [];
}
