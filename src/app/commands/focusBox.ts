import type { ElementId } from '../../core/model/element.ts';
import { moveFocus } from '../ui/moveFocus.ts';
import { canvasTestId } from '../ui/testIds.ts';

/** Moves the keyboard focus to the box of an element, once it is drawn and if that is still wanted then. */
export function focusBox(id: ElementId, isWanted = (): boolean => true): void {
  requestAnimationFrame(() => {
    if (isWanted()) moveFocus(() => boxElement(id)?.focus({ preventScroll: true }));
  });
}

/** The box of an element, if it is drawn. */
export function boxElement(id: ElementId): HTMLElement | null {
  return document.querySelector(`[data-test="${canvasTestId(id)}"]`);
}
