import type { ElementId } from '#core/model/element.ts';
import type { Place } from '../state/elementUi.ts';
import { hasFocusedElement } from '../state/selection.ts';
import { useEditor } from '../state/store.ts';
import { isInElementPane } from '../ui/isInElementPane.ts';
import { focusBox, boxElement } from './focusBox.ts';
import { focusRow } from './focusRow.ts';

/** Moves the focus to the newly added element, so that keyboard input continues from the selection. */
export function focusNewElement(besideId: ElementId | undefined, place: Place): void {
  const [id, ...others] = useEditor.getState().selection;
  if (id === undefined || others.length > 0 || id === besideId) return;
  // Do not take the focus if the user has already moved on.
  const isWanted = (): boolean => !hasFocusedElement();
  if (place === 'diagram') focusBox(id, isWanted);
  else focusRow(id, isWanted);
}

/** Whether the focus is in the diagram or the outline. */
export function focusedViewOf(focused: Element | null): Place {
  return focused?.closest('[role="tree"]') ? 'outline' : 'diagram';
}

/** Moves the focus to the selection if the last change removed the focused element. */
export function focusIfLost(): void {
  requestAnimationFrame(() => {
    const [id] = useEditor.getState().selection;
    if (document.activeElement === document.body && id !== undefined) focusRow(id);
  });
}

/** After a drop or a click in the palette, keys go to the selection at once, although it gets the focus only when it is drawn. */
export function focusDropped(): void {
  const { selection } = useEditor.getState();
  const [id] = selection;
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  const isWanted = (): boolean =>
    useEditor.getState().selection === selection && isInElementPane(document.activeElement);
  if (id !== undefined) focusBox(id, () => isWanted() && boxElement(id) !== null);
}
