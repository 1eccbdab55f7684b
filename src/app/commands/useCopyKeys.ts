import { useEffect } from 'react';
import type { ElementId } from '#core/model/element.ts';
import { selectedLine } from '../state/selectedLine.ts';
import { selectedForRemoval } from '../state/selection.ts';
import { currentDesign, notify, useEditor } from '../state/store.ts';
import { isDialogOpen, isTyping } from '../ui/isTyping.ts';
import { copySelected, notifyCopied } from './copyElements.ts';
import { cutSelected } from './deleteSelected.ts';
import { focusRow } from './focusRow.ts';
import { previousRemainingRow } from './previousRemainingRow.ts';

/** Handles the browser's copy and cut events for the selected elements, unless the user is copying text. */
export function useCopyKeys(): void {
  useEffect(() => {
    const take = (event: ClipboardEvent): void => {
      if (isTextMeant(event)) return;
      if (selectedLine() && useEditor.getState().selection.length === 0)
        return notify('A line or callout is copied with its element. Select that element instead.', 'bad');
      if (event.type === 'cut' && selectedForRemoval().length === 0) return;
      const text = copySelected();
      if (text === undefined) return;
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
      if (event.type === 'copy') return notifyCopied('copied');
      const focused = document.activeElement;
      const id = focused instanceof HTMLElement ? focused.dataset['element'] : undefined;
      // Only the outline needs its focus restored; the diagram restores its own.
      const focusRowLeft = id === undefined ? undefined : trackRows(id);
      cutSelected(text);
      if (id !== undefined && !currentDesign().elements[id]) focusRowLeft?.();
    };
    document.addEventListener('copy', take);
    document.addEventListener('cut', take);
    return () => {
      document.removeEventListener('copy', take);
      document.removeEventListener('cut', take);
    };
  }, []);
}

function isTextMeant(event: ClipboardEvent): boolean {
  if (event.defaultPrevented || isDialogOpen() || isTyping(event.target)) return true;
  const selection = getSelection();
  // Selected text stays selected after the focus moves to a box. In that case, copy the box and not the text.
  return selection?.isCollapsed === false && document.activeElement?.contains(selection.anchorNode) === true;
}

/** Records the rendered rows. The returned function focuses the nearest row above `id` whose element still exists. */
function trackRows(id: ElementId): () => void {
  const rows = [...document.querySelectorAll<HTMLElement>('[role="treeitem"]')];
  const ids = rows.flatMap(({ dataset }) => dataset['element'] ?? []);
  return () => focusRow(previousRemainingRow(id, ids));
}
