import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState, type RefObject } from 'react';
import type { Drawing } from '../../../diagram/drawing/drawing.ts';
import { isFramed } from '../../ui/isFramed.ts';
import { pinched } from '../../ui/pinched.ts';
import { usePinch } from '../../ui/usePinch.ts';
import { hasZoomKey, isZooming } from '../../ui/wheel.ts';
import { firstView, fitView, frameAround, panToShow, SCALES, zoomAt, type Viewport } from './viewport.ts';

/** How the figure lies in its pane, and the gestures that move it. */
export interface ViewportControls {
  readonly viewport: Viewport;
  /** Shows these parts of the figure, in its points, as large as they fit; without any, all of it. */
  readonly fit: (frames?: readonly Drawing['view'][]) => void;
  readonly zoomBy: (factor: number) => void;
  /** So many pixels of the screen for a point of the figure. */
  readonly zoomTo: (scale: number) => void;
  readonly panBy: (dx: number, dy: number) => void;
  /** Moves a part of the figure, in its points, into view; what is in view stays where it is. */
  readonly show: (frame: Drawing['view']) => void;
}

/**
 * Shows as much of the figure as can be read until the user moves it; from then on it stays where it is put, until it is fitted
 * to its pane as a whole.
 */
export function useViewport(pane: RefObject<HTMLDivElement | null>, drawing: Drawing | undefined): ViewportControls {
  const [size, setSize] = useState({ width: 0, height: 0 });
  const [own, setOwn] = useState<Viewport | 'whole'>();
  const fitted = useMemo(
    () => (own === 'whole' ? fitView(drawing?.view, size) : firstView(drawing, size)),
    [own, drawing, size],
  );
  const viewport = own === undefined || own === 'whole' ? fitted : own;
  const latest = useRef(viewport);
  useLayoutEffect(() => {
    latest.current = viewport;
  }, [viewport]);
  /** What follows before the next picture goes on from here, so that no step of a gesture is lost. */
  const put = useCallback((next: Viewport): void => {
    latest.current = next;
    setOwn(next);
  }, []);
  usePinch(pane, (from, to) => put(pinched(latest.current, from, to, SCALES)));

  useEffect(() => {
    const element = pane.current;
    if (!element) return undefined;
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize({ width: entry.contentRect.width, height: entry.contentRect.height });
    });
    observer.observe(element);
    const onWheel = (event: WheelEvent): void => {
      if (isFramed && !document.fullscreenElement && !hasZoomKey(event)) return;
      event.preventDefault();
      if (isZooming(event)) {
        const box = element.getBoundingClientRect();
        const at = { x: event.clientX - box.left, y: event.clientY - box.top };
        put(zoomAt(latest.current, Math.exp(-event.deltaY / 300), at));
      } else {
        const { x, y, scale } = latest.current;
        put({ x: x - event.deltaX, y: y - event.deltaY, scale });
      }
    };
    // React listens for wheel events passively, and the page would zoom.
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => {
      observer.disconnect();
      element.removeEventListener('wheel', onWheel);
    };
  }, [pane, put]);

  const zoomBy = useCallback(
    (factor: number) => put(zoomAt(latest.current, factor, { x: size.width / 2, y: size.height / 2 })),
    [size, put],
  );
  return {
    viewport,
    fit: useCallback(
      (frames: readonly Drawing['view'][] = []) => {
        const around = frameAround(frames);
        if (around) put(fitView(around, size));
        else setOwn('whole');
      },
      [size, put],
    ),
    zoomBy,
    zoomTo: useCallback((scale: number) => zoomBy(scale / latest.current.scale), [zoomBy]),
    show: useCallback(
      (frame: Drawing['view']) => {
        const { x, y, scale } = latest.current;
        const [dx, dy] = panToShow(latest.current, frame, size);
        if (dx !== 0 || dy !== 0) put({ x: x + dx, y: y + dy, scale });
      },
      [size, put],
    ),
    panBy: useCallback(
      (dx: number, dy: number) => {
        const { x, y, scale } = latest.current;
        put({ x: x + dx, y: y + dy, scale });
      },
      [put],
    ),
  };
}
