import { useReactFlow } from '@xyflow/react';
import { useEffect } from 'react';
import type { Point } from './hitBoxes.ts';

/** Where the pointer went down, on the canvas, and where it is now, in the window. */
const pointer: { pressed: Point; now: Point } = { pressed: { x: 0, y: 0 }, now: { x: 0, y: 0 } };

/** Follows the pointer over the whole window. Gives the function to call where it goes down. */
export function usePointer(): (at: Point) => void {
  const { screenToFlowPosition } = useReactFlow();
  useEffect(() => {
    const follow = ({ clientX: x, clientY: y }: PointerEvent): void => {
      pointer.now = { x, y };
    };
    addEventListener('pointermove', follow, { capture: true });
    return () => removeEventListener('pointermove', follow, { capture: true });
  }, []);
  return (at) => {
    pointer.pressed = screenToFlowPosition(at);
    pointer.now = at;
  };
}

/** How far the pointer has come on the canvas since it went down, also if it rests and the canvas moves below it. */
export function dragDistance(toCanvas: (at: Point) => Point): Point {
  const now = toCanvas(pointer.now);
  return { x: now.x - pointer.pressed.x, y: now.y - pointer.pressed.y };
}
