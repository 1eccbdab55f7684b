import { useStoreApi } from '@xyflow/react';
import type { RefObject } from 'react';
import { UNBOUNDED } from '../viewBounds.ts';
import { beginMarquee } from './marquee.ts';

/** Nearer to the edge, in pixels, the pointer moves the view along. */
const EDGE = 40;

/**
 * Begins the frame. One that begins near the edge holds the view until the pointer has been further inside; otherwise the
 * canvas would run away from under it at once.
 */
export function useMarqueeStart(pane: RefObject<HTMLDivElement | null>): (event: React.MouseEvent) => void {
  const store = useStoreApi();
  return (event) => {
    beginMarquee();
    const isNearEdge = ({ clientX: x, clientY: y }: Pick<MouseEvent, 'clientX' | 'clientY'>): boolean => {
      const area = pane.current?.getBoundingClientRect();
      if (!area) return false;
      return x < area.left + EDGE || x > area.right - EDGE || y < area.top + EDGE || y > area.bottom - EDGE;
    };
    if (!isNearEdge(event)) return;
    const { transform, width, height, setTranslateExtent } = store.getState();
    const [x, y, zoom] = transform;
    setTranslateExtent([
      [-x / zoom, -y / zoom],
      [(width - x) / zoom, (height - y) / zoom],
    ]);
    const release = (): void => {
      setTranslateExtent(UNBOUNDED);
      removeEventListener('pointermove', follow);
      removeEventListener('pointerup', release);
      removeEventListener('pointercancel', release);
    };
    const follow = (move: PointerEvent): void => {
      if (!isNearEdge(move)) release();
    };
    addEventListener('pointermove', follow);
    addEventListener('pointerup', release);
    addEventListener('pointercancel', release);
  };
}
