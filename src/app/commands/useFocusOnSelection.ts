import { useEffect } from 'react';
import { boxOf } from '../state/boxOf.ts';
import { isFocusedElement } from '../state/selection.ts';
import { currentDesign, useEditor } from '../state/store.ts';
import { focusBox } from './focusBox.ts';
import { placeOf } from './focusNewElement.ts';
import { focusRow } from './focusRow.ts';

/**
 * An edit, undo or redo may select something else than what has the focus: an element that comes back, while the focus
 * stands on its neighbour. The focus goes there, so that the next key acts on what has it.
 */
export function useFocusOnSelection(): void {
  useEffect(
    () =>
      useEditor.subscribe((now, before) => {
        // A frame for the change to be drawn, and one for those who move the focus themselves.
        if (now.history !== before.history) requestAnimationFrame(() => requestAnimationFrame(follow));
      }),
    [],
  );
}

function follow(): void {
  const focused = document.activeElement;
  const id = focused instanceof HTMLElement ? focused.dataset['element'] : undefined;
  const { selection } = useEditor.getState();
  const [first] = selection;
  if (id === undefined || first === undefined || isFocusedElement(id)) return;
  const isInOutline = placeOf(focused) === 'outline';
  const shownAt = (selected: string): string | undefined => (isInOutline ? selected : boxOf(currentDesign(), selected));
  if (selection.some((selected) => selected === id || shownAt(selected) === id)) return;
  const box = isInOutline ? undefined : shownAt(first);
  if (box === undefined) focusRow(first);
  else focusBox(box);
}
