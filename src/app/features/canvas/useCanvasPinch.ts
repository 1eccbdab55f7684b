import { useReactFlow, useStoreApi } from '@xyflow/react';
import type { RefObject } from 'react';
import { pinched } from '../../ui/pinched.ts';
import { usePinch } from '../../ui/usePinch.ts';
import { setGesture, useGesture } from './gestures/gesture.ts';
import { MAX_ZOOM, MIN_ZOOM } from './zoomLimits.ts';

/**
 * Two fingers zoom and move the view, on boxes too: React Flow looks at them on the empty canvas only. What the first of them
 * has begun to drag, box or line, is put back; a link that waits for its other end goes on waiting.
 */
export function useCanvasPinch(pane: RefObject<HTMLDivElement | null>, snapBack: () => void): void {
  const { getViewport, setViewport } = useReactFlow();
  const store = useStoreApi();
  usePinch(pane, (from, to) => {
    const { gesture } = useGesture.getState();
    if (gesture && ('payload' in gesture.what || store.getState().connection.inProgress)) {
      setGesture(undefined);
      snapBack();
    }
    const { x, y, zoom } = getViewport();
    const { scale, ...place } = pinched({ x, y, scale: zoom }, from, to, [MIN_ZOOM, MAX_ZOOM]);
    void setViewport({ ...place, zoom: scale });
  });
}
