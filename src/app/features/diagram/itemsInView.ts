import { memoize } from '#core/lazy.ts';
import type { DrawingItem } from '#diagram/drawing/drawing.ts';
import type { Point, Rect } from '#diagram/layout/layout.ts';
import { boundsAround, grow } from '#diagram/layout/rects.ts';
import type { DrawnTile, TiledDrawing, TileItem } from '#diagram/tiles/tiledDrawing.ts';
import type { Viewport } from './viewport.ts';

/** A diagram with at most this many boxes is in the DOM as a whole, where screen readers and the browser's search find it. */
const SMALL_DIAGRAM = 80;
/** Pixels around the pane in which items are rendered too. They cover badges and the bends of curves. */
const OVERSCAN = 48;

/** How far a label can reach sideways and up or down from its line, in points. */
const LABEL_REACH = [280, 60] as const;

export function isSmall({ boxCount }: TiledDrawing): boolean {
  return boxCount <= SMALL_DIAGRAM;
}

/** The area of a drawing that must be rendered to the DOM, in points. */
export function renderedArea(
  drawing: TiledDrawing,
  { x, y, scale }: Viewport,
  pane: Pick<Rect, 'width' | 'height'>,
): Rect {
  if (isSmall(drawing)) return drawing.view;
  return {
    x: (-x - OVERSCAN) / scale,
    y: (-y - OVERSCAN) / scale,
    width: (pane.width + 2 * OVERSCAN) / scale,
    height: (pane.height + 2 * OVERSCAN) / scale,
  };
}

/** The items that overlap an area, plus all pinned items, in painting order. Tiles without such items are not drawn. */
export function itemsInView(drawing: TiledDrawing, area: Rect, pinned: readonly TileItem[]): TileItem[] {
  const all = isSmall(drawing);
  return drawing.tiles.flatMap((tile) => {
    if (!all && !touches(area, tile, tile.bounds) && !pinned.some((one) => one.tile === tile)) return [];
    return tile
      .items()
      .filter((item) => all || touches(area, tile, extentOf(item)) || pinned.some((one) => one.item === item))
      .map((item) => ({ tile, item }));
  });
}

/** True if a rectangle in the coordinates of a tile touches an area of the drawing. */
export function touches(area: Rect, tile: DrawnTile, { x, y, width, height }: Rect): boolean {
  const [left, top] = [tile.x + x - area.x, tile.y + y - area.y];
  return left <= area.width && top <= area.height && left + width >= 0 && top + height >= 0;
}

/** A rectangle around the frame, the line and the text of an item. No letter is wider than its font size. */
const extentOf = memoize((item: DrawingItem): Rect => {
  const { frame, connector, bus } = item;
  // The shapes of a line are drawn only once it is in view.
  if (connector) return grow(boundsAround(connector.points), ...LABEL_REACH);
  const points: Point[] = [...(bus ?? [])];
  if (frame) points.push([frame.x, frame.y], [frame.x + frame.width, frame.y + frame.height]);
  for (const shape of frame ? [] : item.shapes) {
    if (shape.tag !== 'text') continue;
    const width = shape.text.length * shape.fontSize;
    points.push([shape.x - (shape.textAnchor ? width : 0), shape.y - shape.fontSize], [shape.x + width, shape.y]);
  }
  return boundsAround(points);
});
