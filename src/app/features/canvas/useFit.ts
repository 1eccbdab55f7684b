import { getViewportForBounds, useReactFlow, useStoreApi, type Transform, type Viewport } from '@xyflow/react';
import { useCallback } from 'react';
import { textScale } from '../../ui/textScale.ts';
import { currentBox, currentLayout } from './currentLayout.ts';
import { hasCoarsePointer } from './hasCoarsePointer.ts';
import type { Rectangle } from './routeLink.ts';
import { boundsAround, boundsOf, offsetToReveal } from './viewBounds.ts';
import { MIN_ZOOM } from './zoomLimits.ts';

/** What the tools at the foot of the canvas cover of it, in pixels; their buttons are larger for fingers. */
export const TOOLS_HEIGHT = (hasCoarsePointer() ? 66 : 54) * textScale;

const PADDING = 16;
const LARGEST = 1.5;
/** A pane whose shorter side has more pixels than this is looked at from further away. */
const LARGE_PANE = 1_000;

/** The tools cover nothing, and only on a large pane is the text of boxes larger than that of the page. */
function viewportFor(bounds: Rectangle, { width, height }: Pick<Rectangle, 'width' | 'height'>): Viewport {
  const maxZoom = Math.max(1, textScale, Math.min(LARGEST, Math.min(width, height) / LARGE_PANE));
  return getViewportForBounds({ ...bounds, x: bounds.left, y: bounds.top }, width, height, MIN_ZOOM, maxZoom, {
    top: `${PADDING}px`,
    left: `${PADDING}px`,
    right: `${PADDING}px`,
    bottom: `${TOOLS_HEIGHT + PADDING}px`,
  });
}

let fitted: Transform | undefined;

/** Whether the view stands as it was fitted to everything: nobody has zoomed or moved it since. */
export function isAsFitted(transform: Transform): boolean {
  return fitted?.every((value, at) => value === transform[at]) ?? false;
}

/** Shows these boxes as large as they fit; without any, the whole design. */
export function useFit(): (ids?: readonly string[]) => void {
  const { setViewport } = useReactFlow();
  const store = useStoreApi();
  return useCallback(
    (ids = []) => {
      // React Flow's fitView knows only the boxes that are rendered.
      const chosen = boundsAround(ids.flatMap((id) => currentBox(id) ?? []));
      const bounds = chosen ?? boundsOf(currentLayout());
      if (!bounds) return;
      const { width, height } = store.getState();
      const centered = viewportFor(bounds, { width, height });
      const first = chosen ? undefined : currentLayout().blocks[0]?.frame;
      // The middle of a design that is too large for the lowest zoom may be empty, so show its beginning.
      const offset =
        first && centered.zoom === MIN_ZOOM ? offsetToReveal(first, { ...centered, width, height }) : { x: 0, y: 0 };
      void setViewport({ ...centered, x: centered.x + offset.x, y: centered.y + offset.y }).then(() => {
        if (!chosen) fitted = store.getState().transform;
      });
    },
    [setViewport, store],
  );
}
