import type { BlockLayout } from '../../../diagram/canvas/layoutBlocks.ts';
import type { Rectangle } from './routeLink.ts';

/** The part of the canvas that is seen: its corner and zoom as React Flow has them, and the size of the pane. */
export interface View {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
  readonly width: number;
  readonly height: number;
}

/** Lets the view be moved without an end, as React Flow wants it. */
export const UNBOUNDED: [[number, number], [number, number]] = [
  [-Infinity, -Infinity],
  [Infinity, Infinity],
];

const MARGIN = 12;

/** The rectangle around everything; undefined for an empty canvas. */
export function boundsOf({ blocks }: BlockLayout): Rectangle | undefined {
  return boundsAround(blocks.map(({ frame }) => frame));
}

/** The rectangle around some boxes; undefined if there are none. */
export function boundsAround(boxes: readonly Rectangle[]): Rectangle | undefined {
  if (boxes.length === 0) return undefined;
  const left = Math.min(...boxes.map((box) => box.left));
  const top = Math.min(...boxes.map((box) => box.top));
  const width = Math.max(...boxes.map((box) => box.left + box.width)) - left;
  const height = Math.max(...boxes.map((box) => box.top + box.height)) - top;
  return { left, top, width, height };
}

/** By how much the view has to be moved to show the rectangle: nothing if it is in sight, and never further than needed. */
export function offsetToReveal(box: Rectangle, view: View): { readonly x: number; readonly y: number } {
  return {
    x: shift(box.left * view.zoom + view.x, box.width * view.zoom, view.width),
    y: shift(box.top * view.zoom + view.y, box.height * view.zoom, view.height),
  };
}

/** Whether all of the rectangle is seen. */
export function isInViewport(box: Rectangle, view: View): boolean {
  const { x, y } = offsetToReveal(box, view);
  return x === 0 && y === 0;
}

/** Whether any of the rectangle is seen. */
export function isPartlyInViewport(box: Rectangle, { x, y, zoom, width, height }: View): boolean {
  const [left, top] = [box.left * zoom + x, box.top * zoom + y];
  return left < width && top < height && left + box.width * zoom > 0 && top + box.height * zoom > 0;
}

function shift(start: number, length: number, room: number): number {
  const before = MARGIN - start;
  const behind = room - MARGIN - (start + length);
  if (before > 0) return before;
  return behind < 0 ? Math.max(behind, before) : 0;
}
