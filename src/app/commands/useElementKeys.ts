import { useLayoutEffect } from 'react';
import { isInElementPane } from '../ui/isInElementPane.ts';
import { isDialogOpen, isTyping } from '../ui/isTyping.ts';
import { typeOverSelection } from './editText.ts';
import { runElementKey } from './elementKeys.ts';
import { focusedViewOf } from './focusNewElement.ts';

/** Handles selection shortcuts when the focus is in the diagram or nowhere. The outline has its own handler. */
export function useElementKeys(): void {
  useLayoutEffect(() => {
    const listen = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || isDialogOpen() || isTyping(event.target)) return;
      if (!isInElementPane(event.target) || isOwnedElsewhere(event)) return;
      const isInDiagram = focusedViewOf(document.activeElement) === 'diagram';
      if (runElementKey(event) || (isInDiagram && typeOverSelection(event))) event.preventDefault();
    };
    // On the document, so that typing comes before the shortcuts of the window.
    document.addEventListener('keydown', listen);
    return () => document.removeEventListener('keydown', listen);
  }, []);
}

/** Enter belongs to the focused button, unless that is a diagram element. Menus handle their own keys. */
function isOwnedElsewhere({ key, target }: KeyboardEvent): boolean {
  const isButtons = key === 'Enter' && !(target instanceof SVGElement);
  return isButtons || (target instanceof Element && target.closest('[role="menu"], [role="listbox"]') !== null);
}
