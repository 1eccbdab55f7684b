import { useCallback, useRef, type ComponentProps, type PointerEvent } from 'react';
import type { PaletteItem } from '#core/edits/verdict.ts';
import { notify } from '../../state/store.ts';
import { dropZone } from '../editing/dropZone.ts';
import { setGesture } from '../editing/gesture.ts';
import { onEscape } from '../editing/onEscape.ts';
import { createStore } from '../../ui/createStore.ts';

/** Pixels that the pointer moves before a press becomes a drag. */
const THRESHOLD = 5;
/** The long press, in milliseconds, that starts a touch drag. */
const PICK_UP_MS = 220;

/** The item under the pointer while it is dragged. */
export const useGhost = createStore<{
  readonly ghost: { readonly item: PaletteItem; readonly x: number; readonly y: number } | undefined;
}>(() => ({ ghost: undefined }));

interface Press {
  readonly x: number;
  readonly y: number;
  isDrag: boolean;
}

/** Drags a palette item with pointer events, because HTML drag and drop does not work by touch. */
export function usePaletteDrag(item: PaletteItem): {
  readonly handlers: Pick<
    ComponentProps<'button'>,
    'ref' | 'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel' | 'onContextMenu' | 'onKeyDown'
  >;
  /** True for the click that follows a drag. */
  wasDragged(): boolean;
} {
  const press = useRef<Press | undefined>(undefined);
  const dragged = useRef(false);
  const endEscape = useRef<() => void>(undefined);
  const pickUp = useRef<ReturnType<typeof setTimeout>>(undefined);
  const ref = useCallback((button: HTMLButtonElement | null) => {
    // React's touch listeners are passive, but a dragged item must prevent the page from scrolling.
    const keep = (event: TouchEvent): void => {
      if (press.current?.isDrag === true) event.preventDefault();
    };
    button?.addEventListener('touchmove', keep, { passive: false });
    return () => button?.removeEventListener('touchmove', keep);
  }, []);
  const begin = (at: { readonly x: number; readonly y: number }): void => {
    if (!press.current) return;
    press.current.isDrag = true;
    endEscape.current = onEscape(() => {
      stop();
      return true;
    });
    setGesture({ kind: 'add', payload: { new: item.id } });
    useGhost.setState({ ghost: { item, ...at } });
  };
  const stop = (): void => {
    clearTimeout(pickUp.current);
    endEscape.current?.();
    press.current = undefined;
    useGhost.setState({ ghost: undefined });
    setGesture(undefined);
  };
  const move = (event: PointerEvent<HTMLButtonElement>): void => {
    const at = { x: event.clientX, y: event.clientY };
    if (!press.current) return;
    if (!press.current.isDrag && Math.hypot(at.x - press.current.x, at.y - press.current.y) < THRESHOLD) return;
    clearTimeout(pickUp.current);
    if (!press.current.isDrag && doesScroll(event, press.current)) return;
    if (!press.current.isDrag) begin(at);
    useGhost.setState({ ghost: { item, ...at } });
    dropZone()?.hover(at);
  };
  return {
    wasDragged: () => {
      const was = dragged.current;
      dragged.current = false;
      return was;
    },
    handlers: {
      ref,
      onPointerDown: (event) => {
        dragged.current = false;
        if (event.button !== 0) return;
        const at = { x: event.clientX, y: event.clientY };
        press.current = { ...at, isDrag: false };
        if (event.pointerType === 'touch') pickUp.current = setTimeout(() => begin(at), PICK_UP_MS);
        // Capture at once, because a fast pointer leaves the button before the first move event.
        event.currentTarget.setPointerCapture(event.pointerId);
      },
      onPointerMove: move,
      onPointerUp: (event) => {
        dragged.current = press.current?.isDrag ?? false;
        const isMissed = dragged.current && dropZone()?.drop({ x: event.clientX, y: event.clientY }) !== true;
        stop();
        if (isMissed) notify(`To add ${item.label}, drop it onto the diagram.`, 'bad');
      },
      onPointerCancel: stop,
      onContextMenu: (event) => {
        if (press.current?.isDrag === true) event.preventDefault();
      },
      onKeyDown: (event) => {
        // Ignore key repeat, so that holding Enter adds one element.
        if (event.repeat && event.key === 'Enter') event.preventDefault();
      },
    },
  };
}

/** A swipe along the palette scrolls it, unless a long press has started a drag. */
function doesScroll(event: PointerEvent<HTMLButtonElement>, from: { readonly x: number; readonly y: number }): boolean {
  if (event.pointerType !== 'touch') return false;
  const [across, down] = [Math.abs(event.clientX - from.x), Math.abs(event.clientY - from.y)];
  return getComputedStyle(event.currentTarget).touchAction === 'pan-x' ? across > down : down > across;
}
