import { useEffect } from 'react';
import { isOnElements } from '../ui/isOnElements.ts';
import { isDialogOpen, isTyping } from '../ui/isTyping.ts';
import { runElementKey } from './elementKeys.ts';

/**
 * What is selected can be worked on by the same keys in the figure, and where nothing has the focus. Canvas and outline take
 * them first, since they lead on from one element to the next.
 */
export function useElementKeys(): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.isComposing || isDialogOpen() || isTyping(event.target)) return;
      if (!isOnElements(event.target) || isOwnedElsewhere(event)) return;
      if (runElementKey(event)) event.preventDefault();
    };
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  }, []);
}

/** Enter belongs to whatever button has the focus, save the elements of the figure; menus have keys of their own. */
function isOwnedElsewhere({ key, target }: KeyboardEvent): boolean {
  const isButtons = key === 'Enter' && !(target instanceof SVGElement);
  return isButtons || (target instanceof Element && target.closest('[role="menu"], [role="listbox"]') !== null);
}
