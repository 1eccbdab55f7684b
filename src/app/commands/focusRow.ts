import type { ElementId } from '#core/model/element.ts';
import { showCurrentState } from '../state/useShownState.ts';
import { isMenuFocused } from '../ui/isTyping.ts';
import { moveFocus } from '../ui/moveFocus.ts';
import { outlineTestId } from '../ui/testIds.ts';

/** Moves the keyboard focus to the outline row of an element once it is rendered, unless `isWanted` is false by then. */
export function focusRow(id: ElementId, isWanted = (): boolean => true): void {
  requestAnimationFrame(() => {
    if (!isWanted() || isMenuFocused()) return;
    showCurrentState();
    moveFocus(() => rowElement(id)?.focus());
  });
}

export function rowElement(id: ElementId): HTMLElement | null {
  return document.querySelector(`[data-test="${outlineTestId(id)}"]`);
}
