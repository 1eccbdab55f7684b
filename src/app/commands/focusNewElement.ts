import type { ElementId } from '../../core/model/element.ts';
import type { Place } from '../state/elementUi.ts';
import { hasFocusedElement } from '../state/selection.ts';
import { useEditor } from '../state/store.ts';
import { focusBox } from './focusBox.ts';
import { focusRow } from './focusRow.ts';

/** What was added is selected; the focus goes there too, so that the keyboard goes on from what is shown as selected. */
export function focusNewElement(besideId: ElementId | undefined, place: Place): void {
  const [id, ...others] = useEditor.getState().selection;
  if (id === undefined || others.length > 0 || id === besideId) return;
  // Who is quicker than the page has gone on to something else.
  const isWanted = (): boolean => !hasFocusedElement();
  if (place === 'diagram') focusBox(id, isWanted);
  else focusRow(id, isWanted);
}

/** Diagram or outline, by what has the focus. */
export function placeOf(focused: Element | null): Place {
  return focused?.closest('[role="tree"]') ? 'outline' : 'diagram';
}

/** If what had the focus has gone with the change that was made, the focus goes to what is selected now. */
export function focusIfLost(): void {
  requestAnimationFrame(() => {
    const [id] = useEditor.getState().selection;
    if (document.activeElement === document.body && id !== undefined) focusRow(id);
  });
}
