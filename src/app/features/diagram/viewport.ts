import { zoom, zoomIdentity, type ZoomBehavior, type ZoomTransform } from 'd3-zoom';
import type { Position } from '#core/model/design.ts';
import type { Drawing } from '#diagram/drawing/drawing.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';

/** The position of the diagram's origin in the pane, in CSS pixels, and the scale in pixels per point. */
export interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
}

/** The smallest and the largest scale. */
const SCALES: [number, number] = [0.02, 8];
/** The largest scale to which a diagram is fitted. */
const LARGEST_FIT = 1.5;

/** The margin around an area that is brought into view, in pixels or points. */
const EDGE = 14;

/** The viewport that shows the whole diagram, centered in the pane. */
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

/** True if `kept` differs so little from `fitted` that no edge of the drawing is more than `pixels` away from its fitted position. */
export function isNearlyFitted(kept: Viewport, fitted: Viewport, view: Drawing['view'], pixels: number): boolean {
  const grown = kept.scale - fitted.scale;
  const offsets = [
    ...[view.x, view.x + view.width].map((x) => kept.x - fitted.x + x * grown),
    ...[view.y, view.y + view.height].map((y) => kept.y - fitted.y + y * grown),
  ];
  return offsets.every((offset) => Math.abs(offset) <= pixels);
}

/** The result of `fit` with its scale limits multiplied by `factor`. */
export function magnified(
  factor: number,
  { width, height }: { readonly width: number; readonly height: number },
  fit: (pane: { readonly width: number; readonly height: number }) => Viewport,
): Viewport {
  const { x, y, scale } = fit({ width: width / factor, height: height / factor });
  return { x: x * factor, y: y * factor, scale: scale * factor };
}

/** The bounding box of the frames, with a small margin. Undefined if there are no frames. */
export function frameAround(frames: readonly Drawing['view'][]): Drawing['view'] | undefined {
  if (frames.length === 0) return undefined;
  const [left, top] = [Math.min(...frames.map(({ x }) => x)), Math.min(...frames.map(({ y }) => y))];
  const right = Math.max(...frames.map(({ x, width }) => x + width));
  const bottom = Math.max(...frames.map(({ y, height }) => y + height));
  return { x: left - EDGE, y: top - EDGE, width: right - left + 2 * EDGE, height: bottom - top + 2 * EDGE };
}

/** At this scale the smallest text of a diagram is about 7 pixels high. */
const READABLE = 0.6;
/** Down to this scale, showing the whole diagram is more useful than showing a readable part. */
const WHOLE = 0.35;
/** A diagram that was shown whole stays so down to this scale, while it grows or its pane shrinks. */
const STILL_WHOLE = 0.12;

/** True if automatic fitting shows the whole diagram, and not a readable part of it. `isLow` is true above a panel in a low window. */
export function fitsWhole(
  view: Drawing['view'] | undefined,
  pane: { readonly width: number; readonly height: number },
  wasWhole = false,
  isLow = false,
): boolean {
  return fitView(view, pane).scale >= (isLow ? READABLE : wasWhole ? STILL_WHOLE : WHOLE);
}

/**
 * The initial viewport. It shows the whole diagram if that stays recognizable. Otherwise it uses the smallest readable scale,
 * aligned to the top, where the names are, and centered on the boxes.
 */
export function firstView(
  drawing: Pick<TiledDrawing, 'view' | 'centerX'> | undefined,
  pane: { readonly width: number; readonly height: number },
  isLow = false,
): Viewport {
  if (!drawing || fitsWhole(drawing.view, pane, false, isLow)) return fitView(drawing?.view, pane);
  const { view, centerX } = drawing;
  const heart = centerX - view.x;
  const free = { x: pane.width - view.width * READABLE, y: pane.height - view.height * READABLE };
  // Leave no empty space in the pane while part of the diagram is outside it.
  const left = free.x >= 0 ? free.x / 2 : Math.max(free.x, Math.min(0, pane.width / 2 - heart * READABLE));
  const top = Math.max(0, free.y / 2);
  return { x: left - view.x * READABLE, y: top - view.y * READABLE, scale: READABLE };
}

/** The zoom behavior of the diagram, with its scale limits. */
export function createZoom(): ZoomBehavior<HTMLElement, unknown> {
  return zoom<HTMLElement, unknown>().scaleExtent(SCALES);
}

export function transformOf({ x, y, scale }: Viewport): ZoomTransform {
  return zoomIdentity.translate(x, y).scale(scale);
}

/** The pan in pixels that brings an area, given in points, into view. It is 0, 0 if the area is visible. */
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

/** The pan in pixels after the pane has shrunk. It gives up the empty canvas above and left of the drawing before any of the drawing. */
export function panAfterShrinking(
  { x, y, scale }: Viewport,
  view: Drawing['view'],
  before: { readonly width: number; readonly height: number },
  after: { readonly width: number; readonly height: number },
): readonly [number, number] {
  const shift = (start: number, length: number, was: number, room: number): number =>
    room === 0 ? 0 : Math.min(0, Math.max(-start, room - Math.min(was, start + length)));
  return [
    shift(x + view.x * scale, view.width * scale, before.width, after.width),
    shift(y + view.y * scale, view.height * scale, before.height, after.height),
  ];
}

/** Down to this scale, a drop zooms out rather than push a part of the diagram out of view. */
const RECOGNIZABLE = 0.45;

/** The changes caused by a drop, in diagram points. */
interface DropChange {
  /** The pointer, in the drawing before the drop. */
  readonly point: Position;
  /** How far the target of the drop has moved. */
  readonly shift: Position;
  readonly whole: Drawing['view'];
  readonly added: Drawing['view'] | undefined;
}

/**
 * The viewport that keeps a drop's target under the pointer. It zooms out to show the whole drawing, or at least the additions. The target moves
 * only if the text would become unreadable.
 */
export function viewAfterDrop(
  before: Viewport,
  { point, shift, whole, added }: DropChange,
  pane: { readonly width: number; readonly height: number },
): Viewport {
  const at = { x: before.x + point.x * before.scale, y: before.y + point.y * before.scale };
  const held = { x: point.x + shift.x, y: point.y + shift.y };
  const viewAt = (scale: number): Viewport => ({ x: at.x - held.x * scale, y: at.y - held.y * scale, scale });
  const limit = (pixels: number, points: number): number => (points > 0 ? pixels / points : Infinity);
  const scaleFor = ({ x, y, width, height }: Drawing['view']): number =>
    Math.min(
      before.scale,
      limit(at.x, held.x - x),
      limit(at.y, held.y - y),
      limit(pane.width - at.x, x + width - held.x),
      limit(pane.height - at.y, y + height - held.y),
    );
  const smallest = Math.min(before.scale, READABLE);
  const ofWhole = scaleFor(frameAround([whole]) ?? whole);
  const scale =
    ofWhole >= Math.min(before.scale, RECOGNIZABLE)
      ? ofWhole
      : [scaleFor(added ?? whole)].find((one) => one >= smallest);
  if (scale !== undefined || !added) return viewAt(scale ?? before.scale);
  const fitted = fitView(added, pane);
  if (fitted.scale < smallest) return fitted;
  const view = viewAt(smallest);
  const [dx, dy] = panToShow(view, added, pane);
  return { ...view, x: view.x + dx, y: view.y + dy };
}

/** Auto-pan during a drag, in pixels: the width of the edge zone, the step per frame, and the limit past the drawing. */
const [PAN_ZONE, PAN_STEP, PAN_ROOM] = [24, 12, 80];

/** The next viewport while dragging near the edge of the pane. Undefined if no panning is needed. */
export function edgePan(
  { x, y, scale }: Viewport,
  at: Position,
  view: Drawing['view'],
  pane: { readonly width: number; readonly height: number },
): Viewport | undefined {
  if (at.x < 0 || at.y < 0 || at.x > pane.width || at.y > pane.height) return undefined;
  const step = (pointer: number, start: number, length: number, room: number): number => {
    if (pointer < PAN_ZONE && start < PAN_ROOM) return PAN_STEP;
    return pointer > room - PAN_ZONE && start + length > room - PAN_ROOM ? -PAN_STEP : 0;
  };
  const dx = step(at.x, x + view.x * scale, view.width * scale, pane.width);
  const dy = step(at.y, y + view.y * scale, view.height * scale, pane.height);
  return dx === 0 && dy === 0 ? undefined : { x: x + dx, y: y + dy, scale };
}

function pan(start: number, length: number, room: number): number {
  if (room === 0) return 0;
  const before = EDGE - start;
  const behind = room - EDGE - (start + length);
  // An area larger than the pane counts as visible once it fills the pane.
  if (before <= 0 && behind >= 0) return 0;
  if (before >= 0 && behind <= 0) return 0;
  return Math.abs(before) < Math.abs(behind) ? before : behind;
}
