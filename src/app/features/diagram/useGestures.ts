import { useRef, type PointerEvent } from 'react';

interface Gestures {
  readonly onPointerDown: (event: PointerEvent<Element>) => void;
  readonly onPointerMove: (event: PointerEvent<Element>) => void;
  readonly onPointerUp: (event: PointerEvent<Element>) => void;
  readonly onPointerCancel: (event: PointerEvent<Element>) => void;
}

/** A press that moves less than this, in pixels, is a click. */
const CLICK_SLACK = 4;

interface Press {
  readonly id: number;
  readonly target: EventTarget;
  moved: number;
  x: number;
  y: number;
}

/** Dragging pans, a click selects what is under the pointer. Two fingers do neither: they zoom (usePinch). */
export function useGestures(actions: {
  readonly panBy: (dx: number, dy: number) => void;
  readonly onClick: (target: EventTarget, isAdding: boolean) => void;
}): Gestures {
  const presses = useRef<Press[]>([]);
  const end = (event: PointerEvent<Element>, isClick: boolean): void => {
    const press = presses.current.find((candidate) => candidate.id === event.pointerId);
    presses.current = presses.current.filter((candidate) => candidate !== press);
    if (isClick && press && press.moved < CLICK_SLACK) {
      actions.onClick(press.target, event.shiftKey || event.ctrlKey || event.metaKey);
    }
  };
  return {
    onPointerDown: (event) => {
      if (event.button > 1) return;
      presses.current.push({ id: event.pointerId, target: event.target, moved: 0, x: event.clientX, y: event.clientY });
      if (presses.current.length > 1) for (const press of presses.current) press.moved = CLICK_SLACK;
    },
    onPointerMove: (event) => {
      const press = presses.current.find((candidate) => candidate.id === event.pointerId);
      if (!press) return;
      // The button was let go outside of the figure, before the press had become a drag.
      if (event.buttons === 0) return end(event, false);
      const [dx, dy] = [event.clientX - press.x, event.clientY - press.y];
      press.moved += Math.abs(dx) + Math.abs(dy);
      press.x = event.clientX;
      press.y = event.clientY;
      if (press.moved < CLICK_SLACK) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      if (presses.current.length === 1) actions.panBy(dx, dy);
    },
    onPointerUp: (event) => end(event, true),
    onPointerCancel: (event) => end(event, false),
  };
}
