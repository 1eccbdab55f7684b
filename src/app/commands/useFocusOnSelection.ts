import { useEffect } from 'react';
import { isFocusedElement } from '../state/selection.ts';
import { useEditor } from '../state/store.ts';
import { focusRow } from './focusRow.ts';

/**
 * An edit, undo or redo may select something else than the focused row of the outline: an element that comes back, while the focus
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
  if (id !== undefined && first !== undefined && !isFocusedElement(id) && !selection.includes(id)) focusRow(first);
}
