import { elementCount } from './elementCount.ts';
import { isBlank } from './isBlank.ts';
import { showStart, startEmpty, useShell } from './shellState.ts';
import { currentDesign, notify, useEditor } from './store.ts';

useEditor.subscribe(({ designId, history: { present } }, before) => {
  const { startOver } = useShell.getState();
  // Otherwise an undo that returns to these elements would show the start page again.
  if (startOver && startOver !== present.elements) useShell.setState({ startOver: undefined });
  // A design with only a title or a note opens in the editor like any other.
  if (designId !== before.designId && elementCount(present) === 0 && !isBlank(present)) leaveStart();
});

/** Leaves the start page for the open design, even if that is empty. */
export function leaveStart(): void {
  showStart(undefined);
  startEmpty(elementCount(currentDesign()) === 0);
}

/** True while the start page hides the open design. */
export function useIsDesignHidden(): boolean {
  return useShell((state) => state.startOver !== undefined);
}

/** Runs Undo or Redo, unless the start page hides the design that it would change. */
export function unlessHidden(step: () => void): void {
  if (useShell.getState().startOver === undefined) step();
  else notify('Open a design to undo or redo its edits. Deleted designs are in the trash.', 'bad');
}
