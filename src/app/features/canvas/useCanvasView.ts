import { useReactFlow, useStoreApi } from '@xyflow/react';
import { useCallback, useEffect, useRef } from 'react';
import type { ViewSettings } from '../../../core/model/design.ts';
import type { ElementId } from '../../../core/model/element.ts';
import type { BlockLayout } from '../../../diagram/canvas/layoutBlocks.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { boxOf } from '../../state/boxOf.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { currentBox } from './currentLayout.ts';
import type { Rectangle } from './routeLink.ts';
import { isAsFitted, TOOLS_HEIGHT, useFit } from './useFit.ts';
import { boundsOf, isInViewport, isPartlyInViewport, offsetToReveal, type View } from './viewBounds.ts';

/** While the pane is made larger or smaller, the view waits; this many milliseconds later it follows. */
const AFTER_RESIZE = 120;

/** What the canvas showed last. */
interface Shown {
  readonly designId: string | undefined;
  readonly bounds: Rectangle | undefined;
  readonly positions: ViewSettings['positions'];
}

/**
 * Fits the view when a design is opened, and again when the pane changes its size, unless somebody has zoomed or moved
 * it; afterwards zoom and place stay, unless everything was in sight and has grown out of it. What is selected elsewhere
 * is brought into sight. Gives the function to call when React Flow is ready.
 */
export function useCanvasView(layout: BlockLayout, selectedId: ElementId | undefined): () => void {
  const { setViewport } = useReactFlow();
  const fit = useFit();
  const store = useStoreApi();
  const known = useRef<Shown>({ designId: undefined, bounds: undefined, positions: undefined });

  useEffect(() => {
    const view = readView(store.getState());
    const before = known.current;
    const { designId, selection } = useEditor.getState();
    const { positions } = currentDesign().view;
    const bounds = boundsOf(layout);
    known.current = { designId, bounds, positions };
    if (!bounds) return undefined;
    const isRearranged = designId === before.designId && positions !== before.positions;
    if (isRearranged && positions !== undefined) {
      // Fitting would take a box away from where it was just dropped. The view only follows one that has left it.
      const box = placeOf(selection[0]);
      if (box && !isPartlyInViewport(box, view)) {
        const { x, y } = offsetToReveal(box, view);
        void setViewport({ x: view.x + x, y: view.y + y, zoom: view.zoom });
      }
      if (box || (before.bounds && isPartlyInViewport(bounds, view))) return undefined;
    }
    const isOther = before.bounds === undefined || (designId !== before.designId && !isSame(bounds, before.bounds));
    const outgrew = before.bounds !== undefined && isInViewport(before.bounds, view) && !isInViewport(bounds, view);
    if (!isOther && !outgrew && !isRearranged) return undefined;
    const frame = requestAnimationFrame(() => fit());
    return () => cancelAnimationFrame(frame);
  }, [layout, store, fit, setViewport]);

  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const unsubscribe = store.subscribe(({ width, height, transform }, before) => {
      if ((width === before.width && height === before.height) || !isAsFitted(transform)) return;
      clearTimeout(timer);
      timer = setTimeout(fit, AFTER_RESIZE);
    });
    return () => {
      clearTimeout(timer);
      unsubscribe();
    };
  }, [store, fit]);

  useEffect(() => {
    const box = placeOf(selectedId === undefined ? undefined : boxOf(currentDesign(), selectedId));
    const view = readView(store.getState());
    if (!box || view.width === 0) return;
    const { x, y } = offsetToReveal(box, view);
    if (x !== 0 || y !== 0) void setViewport({ x: view.x + x, y: view.y + y, zoom: view.zoom });
    // Only a new selection moves the view, not every edit of what is selected.
    // eslint-disable-next-line react/exhaustive-deps
  }, [selectedId]);

  return useCallback(() => fit(), [fit]);
}

/** Where an element stands: its box, or for one that is a pill on a line, the box that the line comes from. */
function placeOf(id: ElementId | undefined): Rectangle | undefined {
  if (id === undefined) return undefined;
  const { links } = engine.canvas(currentDesign()).sectionOf(id);
  return currentBox(links.find(({ whole }) => whole?.elementId === id)?.fromId ?? id);
}

/** What is seen of the canvas: the tools at its foot cover the rest. */
function readView(state: {
  readonly transform: readonly [number, number, number];
  readonly width: number;
  readonly height: number;
}): View {
  const [x, y, zoom] = state.transform;
  return { x, y, zoom, width: state.width, height: state.height - TOOLS_HEIGHT };
}

function isSame(a: Rectangle, b: Rectangle): boolean {
  return a.left === b.left && a.top === b.top && a.width === b.width && a.height === b.height;
}
