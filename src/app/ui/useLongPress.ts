import { useEffect, type RefObject } from 'react';

/** The duration of a long press, in milliseconds. */
const LONG_PRESS_MS = 500;
/** How far a finger may move during a long press, in pixels. */
const MOVE_TOLERANCE = 10;

/** Calls `onHold` on a long press, since not every browser fires a context menu event for touch. Calls `onMoveOn` if the finger then drags. */
export function useLongPress(
  area: RefObject<HTMLElement | null>,
  onHold: (target: Element, at: { readonly x: number; readonly y: number }) => void,
  onMoveOn?: () => void,
): void {
  useEffect(() => {
    const element = area.current;
    if (!element) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let start = { x: 0, y: 0 };
    let isHeld = false;
    const stop = (): void => {
      clearTimeout(timer);
      isHeld = false;
    };
    const begin = (event: PointerEvent): void => {
      stop();
      if (event.pointerType !== 'touch' || !event.isPrimary || !(event.target instanceof Element)) return;
      const { target } = event;
      start = { x: event.clientX, y: event.clientY };
      timer = setTimeout(() => {
        // Lifting the finger would fire a click, which would close the menu. The target gets the event even if it has left the page.
        target.addEventListener('touchend', swallow, { capture: true, once: true, passive: false });
        isHeld = true;
        onHold(target, start);
      }, LONG_PRESS_MS);
    };
    const watch = (event: PointerEvent): void => {
      if (Math.hypot(event.clientX - start.x, event.clientY - start.y) <= MOVE_TOLERANCE) return;
      if (isHeld) onMoveOn?.();
      stop();
    };
    element.addEventListener('pointerdown', begin, { capture: true });
    addEventListener('pointermove', watch, { capture: true });
    for (const end of ENDS) addEventListener(end, stop, { capture: true });
    return () => {
      stop();
      element.removeEventListener('pointerdown', begin, { capture: true });
      removeEventListener('pointermove', watch, { capture: true });
      for (const end of ENDS) removeEventListener(end, stop, { capture: true });
    };
  }, [area, onHold, onMoveOn]);
}

function swallow(event: Event): void {
  event.preventDefault();
}

const ENDS = ['pointerup', 'pointercancel', 'contextmenu'] as const;
