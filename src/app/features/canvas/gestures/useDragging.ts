import { useStoreApi } from '@xyflow/react';
import { useEffect } from 'react';
import type { BlockLayout } from '../../../../diagram/canvas/layoutBlocks.ts';
import { boundsOf, UNBOUNDED } from '../viewBounds.ts';
import { useGesture } from './gesture.ts';

/** Room around the design, in its own pixels, into which things can be carried. */
const ROOM = 200;
const BUTTON_EVENTS = ['mousedown', 'mouseup', 'auxclick', 'contextmenu'] as const;

/**
 * Whether something is being carried over the canvas. Meanwhile the other buttons of the mouse mean nothing, and the view
 * follows to its edge only as far as there is something to see.
 */
export function useDragging(layout: BlockLayout): boolean {
  const isCarrying = useGesture(isPayload);
  const store = useStoreApi();
  useEffect(() => {
    // Before all drags: their own listeners are added when they begin, and would come first otherwise.
    for (const type of BUTTON_EVENTS) addEventListener(type, ignoreOthers, { capture: true });
    return () => {
      for (const type of BUTTON_EVENTS) removeEventListener(type, ignoreOthers, { capture: true });
    };
  }, []);
  useEffect(() => {
    if (!isCarrying) return undefined;
    const { transform, width, height, setTranslateExtent } = store.getState();
    const [x, y, zoom] = transform;
    const all = boundsOf(layout) ?? { left: 0, top: 0, width: 0, height: 0 };
    setTranslateExtent([
      [Math.min(-x / zoom, all.left - ROOM), Math.min(-y / zoom, all.top - ROOM)],
      [
        Math.max((width - x) / zoom, all.left + all.width + ROOM),
        Math.max((height - y) / zoom, all.top + all.height + ROOM),
      ],
    ]);
    return () => setTranslateExtent(UNBOUNDED);
  }, [isCarrying, layout, store]);
  return isCarrying;
}

function isPayload({ gesture }: ReturnType<typeof useGesture.getState>): boolean {
  return gesture !== undefined && 'payload' in gesture.what;
}

/** Letting go of any button would be taken for the end of the drag. */
function ignoreOthers(event: MouseEvent): void {
  if (event.button === 0 || !isPayload(useGesture.getState())) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}
