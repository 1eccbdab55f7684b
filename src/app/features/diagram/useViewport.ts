import { select } from 'd3-selection';
import { useCallback, useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import type { Drawing } from '#diagram/drawing/drawing.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { useShell } from '../../state/shellState.ts';
import { isLowWindow } from '../../ui/useWide.ts';
import { useEditor } from '../../state/store.ts';
import { textScale } from '../../ui/textScale.ts';
import { attachZoom } from './attachZoom.ts';
import {
  createZoom,
  firstView,
  fitsWhole,
  fitView,
  frameAround,
  isNearlyFitted,
  magnified,
  panAfterShrinking,
  panToShow,
  transformOf,
  type Viewport,
} from './viewport.ts';

/** When fitting a selection, the scale limits of a whole diagram are multiplied by this factor. */
const SELECTION_ZOOM = 1.5;

/** The position and scale of the diagram in its pane, and the functions that change them. */
export interface ViewportControls {
  readonly viewport: Viewport;
  /** True while the whole diagram is fitted automatically. */
  readonly isFitted: boolean;
  /** The size of the pane in CSS pixels. */
  readonly paneSize: { readonly width: number; readonly height: number };
  /** Fits these areas, given in diagram points, to the pane. Without any, fits the whole diagram. */
  readonly fit: (frames?: readonly Drawing['view'][]) => void;
  /** Sets the viewport, which ends automatic fitting. */
  readonly put: (viewport: Viewport) => void;
  readonly zoomBy: (factor: number) => void;
  /** Zooms to a scale in screen pixels per diagram point. */
  readonly zoomTo: (scale: number) => void;
  /** Pans an area, given in diagram points, into view if it is not visible. */
  readonly show: (frame: Drawing['view']) => void;
}

/**
 * Keeps the diagram fitted at a readable scale until the user pans or zooms. Fitting resumes after an explicit fit, or when
 * another design or view is opened. `room` is the margin in pixels around a fitted diagram. `isStale` is true while the drawing is outdated.
 */
export function useViewport(
  paneRef: RefObject<HTMLDivElement | null>,
  drawing: TiledDrawing | undefined,
  room: number,
  isStale = false,
): ViewportControls {
  const [size, setSize] = useState({ width: 0, height: 0 });
  const [own, setOwn] = useState<Viewport | 'whole'>();
  const [wasWhole, setWasWhole] = useState(false);
  const margin = Math.min(room, size.width / 16, size.height / 16);
  const [width, height] = [size.width - 2 * margin, size.height - 2 * margin];
  const isLow = useShell(({ drawer }) => drawer === 'open') && isLowWindow();
  const isWhole =
    own === 'whole' ||
    fitsWhole(drawing?.view, { width: width / textScale, height: height / textScale }, wasWhole, isLow);
  const staysWhole = isWhole && drawing?.boxCount !== 0;
  if (drawing && !isStale && width > 0 && height > 0 && staysWhole !== wasWhole) setWasWhole(staysWhole);
  const inner = magnified(textScale, { width, height }, (pane) =>
    isWhole ? fitView(drawing?.view, pane) : firstView(drawing, pane, isLow),
  );
  const exact = { ...inner, x: inner.x + margin, y: inner.y + margin };
  // A small change of the drawing, such as a typed letter, may use half of the margin. A new scale would lay out all text again.
  const [kept, setKept] = useState({ viewport: exact, size, own });
  const isKept =
    kept.size === size &&
    kept.own === own &&
    (!drawing || isNearlyFitted(kept.viewport, exact, drawing.view, margin / 2));
  if (!isKept && typeof own !== 'object') setKept({ viewport: exact, size, own });
  const fitted = isKept ? kept.viewport : exact;
  useEffect(
    () =>
      useEditor.subscribe((now, before) => {
        if (now.designId === before.designId && now.viewPosition === before.viewPosition) return;
        setOwn(undefined);
        setWasWhole(false);
      }),
    [],
  );
  if (own !== undefined && drawing?.boxCount === 0) setOwn(undefined);
  const viewport = own === undefined || own === 'whole' ? fitted : own;
  const isFitted = viewport === fitted && isWhole && width > 0 && height > 0;
  const latest = useRef(viewport);
  const [behavior] = useState(createZoom);
  useLayoutEffect(() => {
    // Sync only a fitted viewport to d3-zoom. Any other viewport came from d3-zoom, whose state may already be newer.
    if (viewport !== fitted) return;
    latest.current = viewport;
    // Sets the starting point of the next gesture without a zoom event, which would end automatic fitting.
    select(paneRef.current).property('__zoom', transformOf(viewport));
  }, [paneRef, fitted, viewport]);
  const put = useCallback(
    (next: Viewport): void => {
      if (paneRef.current) behavior.transform(select<HTMLElement, unknown>(paneRef.current), transformOf(next));
    },
    [paneRef, behavior],
  );

  const sizeBefore = useRef(size);
  useLayoutEffect(() => {
    const before = sizeBefore.current;
    sizeBefore.current = size;
    if (before === size || !drawing || viewport === fitted) return;
    const { x, y, scale } = latest.current;
    const [dx, dy] = panAfterShrinking(latest.current, drawing.view, before, size);
    if (dx !== 0 || dy !== 0) put({ x: x + dx, y: y + dy, scale });
  });

  useEffect(() => {
    const element = paneRef.current;
    if (!element) return undefined;
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize({ width: entry.contentRect.width, height: entry.contentRect.height });
    });
    observer.observe(element);
    const detach = attachZoom(
      element,
      behavior,
      () => latest.current,
      (next) => {
        latest.current = next;
        setOwn(next);
      },
    );
    return () => {
      observer.disconnect();
      detach();
    };
  }, [paneRef, behavior]);

  const zoomBy = useCallback(
    (factor: number) => {
      if (paneRef.current) behavior.scaleBy(select<HTMLElement, unknown>(paneRef.current), factor);
    },
    [paneRef, behavior],
  );
  return {
    viewport,
    isFitted,
    paneSize: size,
    fit: useCallback(
      (frames: readonly Drawing['view'][] = []) => {
        const around = frameAround(frames);
        if (around) put(magnified(SELECTION_ZOOM * textScale, size, (pane) => fitView(around, pane)));
        else setOwn('whole');
      },
      [size, put],
    ),
    put,
    zoomBy,
    zoomTo: useCallback((scale: number) => zoomBy(scale / latest.current.scale), [zoomBy]),
    show: useCallback(
      (frame: Drawing['view']) => {
        if (isFitted) return;
        const { x, y, scale } = latest.current;
        const [dx, dy] = panToShow(latest.current, frame, size);
        if (dx !== 0 || dy !== 0) put({ x: x + dx, y: y + dy, scale });
      },
      [isFitted, size, put],
    ),
  };
}
