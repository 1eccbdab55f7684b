import { allow } from '#core/edits/verdict.ts';
import { engine } from '#engine/editorEngine.ts';
import type { CellChanges } from '#hosts/hostTable.ts';
import { planHostChanges } from '#hosts/planHostChanges.ts';
import type { Paste } from '#hosts/readPaste.ts';
import { applyVerdict, currentDesign, useEditor } from '../../state/store.ts';
import { createStore } from '../../ui/createStore.ts';

/** What was entered in the host table and is not applied yet, because some of it is invalid. */
export type PendingChanges = Paste;

const NONE: PendingChanges = { changes: new Map(), unplaced: [] };

/** The pending changes by design id. They are kept when the dialog closes, so that no input is lost. */
const usePending = createStore<Readonly<Record<string, PendingChanges>>>(() => ({}));

export function usePendingChanges(): PendingChanges {
  const designId = useEditor((state) => state.designId);
  return usePending((pending) => pending[designId] ?? NONE);
}

export function hasPendingChanges({ changes, unplaced }: PendingChanges): boolean {
  return changes.size > 0 || unplaced.length > 0;
}

export function discardPendingChanges(): void {
  usePending.setState({ [useEditor.getState().designId]: NONE });
}

/**
 * Adds to the pending changes, and applies all of them as one undo step if they are valid together. `unplaced` replaces the
 * pending values that have no cell. Returns the keys of the cells that changed as a consequence.
 */
export function enterChanges(added: CellChanges, unplaced?: readonly string[]): readonly string[] {
  const { designId } = useEditor.getState();
  const earlier = usePending.getState()[designId] ?? NONE;
  const pending = { changes: new Map([...earlier.changes, ...added]), unplaced: unplaced ?? earlier.unplaced };
  const plan = planHostChanges(engine, currentDesign(), pending.changes);
  const isValid = plan.problems.length === 0 && pending.unplaced.length === 0;
  const isApplied = isValid && applyVerdict(allow('Change hosts and addresses', plan.edit));
  usePending.setState({ [designId]: isApplied ? NONE : pending });
  return isApplied ? plan.followed.map(({ key }) => key) : [];
}
