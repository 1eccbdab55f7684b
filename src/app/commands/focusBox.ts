import { create } from 'zustand';
import type { ElementId } from '../../core/model/element.ts';
import { moveFocus } from '../ui/moveFocus.ts';
import { canvasTestId } from '../ui/testIds.ts';

/** The box that has the focus or is about to get it. The canvas renders it even when it is out of view. */
export const useFocusedBox = create<{ readonly id: ElementId | undefined }>(() => ({ id: undefined }));

/** Moves the keyboard focus to the box of an element, once it is drawn and if that is still wanted then. */
export function focusBox(id: ElementId, isWanted = (): boolean => true): void {
  if (isWanted()) useFocusedBox.setState({ id });
  requestAnimationFrame(() => {
    if (isWanted()) moveFocus(() => boxElement(id)?.focus({ preventScroll: true }));
  });
}

/** The box of an element, if it is drawn. */
export function boxElement(id: ElementId): HTMLElement | null {
  return document.querySelector(`[data-test="${canvasTestId(id)}"]`);
}
