import { zoom, zoomIdentity, type ZoomBehavior, type ZoomTransform } from 'd3-zoom';
import type { Drawing } from '../../../diagram/drawing/drawing.ts';
import type { TiledDrawing } from '../../../diagram/tiles/tiledDrawing.ts';

/** Where the figure's origin lies in the pane, in CSS pixels, and how many pixels a point takes. */
export interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
}

/** The smallest and the largest scale. */
const SCALES: [number, number] = [0.02, 8];
/** The figure is never blown up further than this when it is fitted. */
const LARGEST_FIT = 1.5;

/** Space left around what is brought into view, in pixels or points. */
const EDGE = 14;

/** The viewport that shows all of a figure in the middle of a pane. */
export function fitView(
  view: Drawing['view'] | undefined,
  pane: { readonly width: number; readonly height: number },
): Viewport {
  if (!view || pane.width === 0 || pane.height === 0) return { x: 0, y: 0, scale: 1 };
  const scale = Math.min(LARGEST_FIT, pane.width / view.width, pane.height / view.height);
  return {
    x: (pane.width - view.width * scale) / 2 - view.x * scale,
    y: (pane.height - view.height * scale) / 2 - view.y * scale,
    scale,
  };
}

/** The smallest frame that holds some others, with a little space around them; undefined without any. */
export function frameAround(frames: readonly Drawing['view'][]): Drawing['view'] | undefined {
  if (frames.length === 0) return undefined;
  const [left, top] = [Math.min(...frames.map(({ x }) => x)), Math.min(...frames.map(({ y }) => y))];
  const right = Math.max(...frames.map(({ x, width }) => x + width));
  const bottom = Math.max(...frames.map(({ y, height }) => y + height));
  return { x: left - EDGE, y: top - EDGE, width: right - left + 2 * EDGE, height: bottom - top + 2 * EDGE };
}

/** At this scale the smallest text of a figure is about 7 pixels high. */
const READABLE = 0.6;
/** Down to this scale a whole figure tells more than the part of it that could be read. */
const WHOLE = 0.35;

/**
 * The viewport in which a figure is first seen: all of it, if it can be recognised then. Otherwise it is as small as can be read, from
 * its top, where names stand, and with the middle of its boxes in the middle; the rest is reached by moving it.
 */
export function firstView(
  drawing: Pick<TiledDrawing, 'view' | 'centerX'> | undefined,
  pane: { readonly width: number; readonly height: number },
): Viewport {
  const whole = fitView(drawing?.view, pane);
  if (!drawing || whole.scale >= WHOLE) return whole;
  const { view, centerX } = drawing;
  const heart = centerX - view.x;
  const free = { x: pane.width - view.width * READABLE, y: pane.height - view.height * READABLE };
  // Nothing of the pane stays empty while a part of the figure is outside.
  const left = free.x >= 0 ? free.x / 2 : Math.max(free.x, Math.min(0, pane.width / 2 - heart * READABLE));
  const top = Math.max(0, free.y / 2);
  return { x: left - view.x * READABLE, y: top - view.y * READABLE, scale: READABLE };
}

/** The zoom behavior of the diagram, with its scale limits. */
export function createZoom(): ZoomBehavior<HTMLElement, unknown> {
  return zoom<HTMLElement, unknown>().scaleExtent(SCALES);
}

/** The viewport as a d3-zoom transform. */
export function transformOf({ x, y, scale }: Viewport): ZoomTransform {
  return zoomIdentity.translate(x, y).scale(scale);
}

/** By how many pixels the figure has to be moved for a part of it (in points) to be seen; 0, 0 if it is seen. */
export function panToShow(
  { x, y, scale }: Viewport,
  frame: Drawing['view'],
  pane: { readonly width: number; readonly height: number },
): readonly [number, number] {
  return [
    pan(frame.x * scale + x, frame.width * scale, pane.width),
    pan(frame.y * scale + y, frame.height * scale, pane.height),
  ];
}

function pan(start: number, length: number, room: number): number {
  if (room === 0) return 0;
  const before = EDGE - start;
  const behind = room - EDGE - (start + length);
  // What is larger than the pane is in view as soon as it fills it.
  if (before <= 0 && behind >= 0) return 0;
  if (before >= 0 && behind <= 0) return 0;
  return Math.abs(before) < Math.abs(behind) ? before : behind;
}
