import { useState, type FocusEvent, type KeyboardEvent } from 'react';
import { continueTypeAhead, typeAhead } from './typeAhead.ts';

/** The props for a roving tabindex: several buttons form one tab stop, and arrows, Home, End and type-ahead move between them. */
export interface RovingFocus {
  /** The props for the container of the buttons. */
  readonly group: {
    onKeyDown(event: KeyboardEvent<HTMLElement>): void;
    onFocus(event: FocusEvent<HTMLElement>): void;
  };
  /** The props for each button. */
  item(id: string): { readonly tabIndex: number; readonly 'data-roving': string };
}

/** Implements a roving tabindex for buttons with unique ids. Tab returns to the last used button. */
export function useRovingFocus(ids: readonly string[]): RovingFocus {
  const [last, setLast] = useState<string>();
  const stop = last !== undefined && ids.includes(last) ? last : ids[0];
  return {
    group: {
      onFocus: (event) => {
        const id = event.target.closest<HTMLElement>('[data-roving]')?.dataset['roving'];
        if (id !== undefined) setLast(id);
      },
      onKeyDown: (event) => {
        if (event.altKey || event.ctrlKey || event.metaKey || !(event.target instanceof Element)) return;
        // Measuring the buttons would delay the action of the focused one.
        if (event.key === 'Enter') return;
        const items = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-roving]')];
        const at = items.findIndex((item) => item === event.target);
        const boxes = items.map((item) => item.getBoundingClientRect());
        const next = items[stepInGrid(boxes, at, event.key) ?? byName(event, items, at)];
        if (!next) return;
        event.preventDefault();
        next.focus();
      },
    },
    item: (id) => ({ tabIndex: id === stop ? 0 : -1, 'data-roving': id }),
  };
}

/** The index of the button whose label starts with the typed text, or -1. */
function byName(event: KeyboardEvent, items: readonly HTMLElement[], at: number): number {
  const names = items.map(({ textContent }) => textContent ?? '');
  return (/^[a-z]$/i.test(event.key) ? typeAhead(event, names, at) : continueTypeAhead(event, names, at)) ?? -1;
}

/** A box on the page, in CSS pixels. */
interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/**
 * The target of an arrow key in a grid of boxes: left and right follow their order, and up and down go to the nearest box in the
 * adjacent row. It stops at the edges. Undefined for other keys.
 */
export function stepInGrid(boxes: readonly Box[], at: number, key: string): number | undefined {
  const from = boxes[at];
  if (!from) return undefined;
  switch (key) {
    case 'ArrowRight':
      return Math.min(at + 1, boxes.length - 1);
    case 'ArrowLeft':
      return Math.max(at - 1, 0);
    case 'Home':
      return 0;
    case 'End':
      return boxes.length - 1;
    case 'ArrowDown':
      return nearest(boxes, from, (box) => box.top - (from.top + from.height)) ?? at;
    case 'ArrowUp':
      return nearest(boxes, from, (box) => from.top - (box.top + box.height)) ?? at;
    default:
      return undefined;
  }
}

/** The box in the nearest row that is most directly above or below. */
function nearest(boxes: readonly Box[], from: Box, gapTo: (box: Box) => number): number | undefined {
  const beyond = boxes.map((box, at) => ({ box, at, gap: gapTo(box) })).filter(({ gap }) => gap > -1);
  const line = Math.min(...beyond.map(({ gap }) => gap)) + 1;
  const centre = (box: Box): number => box.left + box.width / 2;
  const away = (box: Box): number => Math.abs(centre(box) - centre(from));
  return beyond.filter(({ gap }) => gap <= line).toSorted((a, b) => away(a.box) - away(b.box))[0]?.at;
}
