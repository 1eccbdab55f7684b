import { useEffect } from 'react';
import type { ElementId } from '../../core/model/element.ts';
import { selectedForRemoval } from '../state/selection.ts';
import { currentDesign } from '../state/store.ts';
import { isDialogOpen, isTyping } from '../ui/isTyping.ts';
import { copySelected, notifyCopied } from './copyElements.ts';
import { cutSelected } from './deleteSelected.ts';
import { focusRow } from './focusRow.ts';
import { previousRemainingRow } from './previousRemainingRow.ts';

/** Answers the browser's own copy and cut with the selected elements, unless text is meant. */
export function useCopyKeys(): void {
  useEffect(() => {
    const take = (event: ClipboardEvent): void => {
      if (isTextMeant(event) || (event.type === 'cut' && selectedForRemoval().length === 0)) return;
      const text = copySelected();
      if (text === undefined) return;
      event.clipboardData?.setData('text/plain', text);
      event.preventDefault();
      if (event.type === 'copy') return notifyCopied('copied');
      const focused = document.activeElement;
      const id = focused instanceof HTMLElement ? focused.dataset['element'] : undefined;
      // The diagram keeps the focus by itself.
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
  // Text stays selected after the focus has gone on to a box, which is meant then.
  return selection?.isCollapsed === false && document.activeElement?.contains(selection.anchorNode) === true;
}

/** Notes the rows that are drawn; what it gives focuses the nearest one above `id` whose element is left by then. */
function trackRows(id: ElementId): () => void {
  const rows = [...document.querySelectorAll<HTMLElement>('[role="treeitem"]')];
  const ids = rows.flatMap(({ dataset }) => dataset['element'] ?? []);
  return () => focusRow(previousRemainingRow(id, ids));
}
