import { isCallout } from '#core/model/appearance.ts';
import type { Position } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Point, Rect } from '#diagram/layout/layout.ts';
import { boxesAround, boxesIn, boxesOf, tileBounds, type Box } from '#diagram/tiles/boxes.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { locateLine } from '../../state/selectedLine.ts';

/** In points: the hit tolerance around a line, and the thickness of the insertion line. */
const LINE_REACH = 6;
const THICKNESS = 3;

/** How far a point is outside a rectangle, along the farther axis. */
export function distanceFrom({ x, y, width, height }: Rect, point: Position): number {
  return Math.max(0, x - point.x, point.x - x - width, y - point.y, point.y - y - height);
}

/** The boxes under a point, innermost first, without the dragged element and its contents. */
export function hitBoxes({ tiles }: TiledDrawing, point: Position, exceptId?: ElementId): Box[] {
  return tiles
    .filter((tile) => distanceFrom(tileBounds(tile), point) === 0)
    .flatMap(boxesIn)
    .filter((box) => distanceFrom(box, point) === 0 && !boxesAround(box).some(({ id }) => id === exceptId))
    .toReversed();
}

export function hitArrow({ tiles }: TiledDrawing, point: Position): ElementId | undefined {
  for (const tile of tiles.filter((one) => distanceFrom(tileBounds(one), point) === 0)) {
    const local: Point = [point.x - tile.x, point.y - tile.y];
    const hit = tile.items().find(({ connector }) => {
      const points = connector && connector.heads !== 'none' ? connector.points : [];
      return points.slice(1).some((end, at) => distanceFromSegment(local, points[at] ?? end, end) <= LINE_REACH);
    });
    if (hit) return hit.elementId;
  }
  return undefined;
}

function distanceFromSegment([x, y]: Point, [fromX, fromY]: Point, [toX, toY]: Point): number {
  const [dx, dy] = [toX - fromX, toY - fromY];
  const share = Math.max(0, Math.min(1, ((x - fromX) * dx + (y - fromY) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x - fromX - share * dx, y - fromY - share * dy);
}

export function rectBetween(a: Position, b: Position): Rect {
  return { x: Math.min(a.x, b.x), y: Math.min(a.y, b.y), width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}

/** The boxes that are entirely inside an area. */
export function boxesWithin(drawing: TiledDrawing, area: Rect): Box[] {
  return boxesOf(drawing).filter(
    ({ id, x, y, width, height, isStandby }) =>
      !isStandby &&
      !isCallout(id) &&
      distanceFrom(area, { x, y }) === 0 &&
      distanceFrom(area, { x: x + width, y: y + height }) === 0,
  );
}

/** Where an element would be inserted among `siblings`, which are side by side if `isRow` and stacked otherwise. */
export function insertionAt(
  siblings: readonly Box[],
  point: Position,
  isRow: boolean,
): { readonly beforeId: ElementId | undefined; readonly line: Rect | undefined } {
  const middleOf = (box: Rect): number => (isRow ? box.x + box.width / 2 : box.y + box.height / 2);
  const sorted = siblings.toSorted((a, b) => middleOf(a) - middleOf(b));
  const next = sorted.find((box) => middleOf(box) > (isRow ? point.x : point.y));
  const beside = next ?? sorted.at(-1);
  return { beforeId: next?.id, line: beside && edgeOf(beside, isRow, next === undefined) };
}

/** A line along the left or top edge of a rectangle, or along the opposite one if `isEnd`. */
export function edgeOf({ x, y, width, height }: Rect, isVertical: boolean, isEnd: boolean): Rect {
  return isVertical
    ? { x: isEnd ? x + width + THICKNESS : x - 2 * THICKNESS, y, width: THICKNESS, height }
    : { x, y: (isEnd ? y + height : y) - THICKNESS / 2, width, height: THICKNESS };
}

/** The corners of a line, from its start to its end. Empty if it is not drawn. */
export function pointsOfLine(drawing: TiledDrawing, line: LineRef): readonly Position[] {
  const found = locateLine(drawing, line);
  return found?.item.connector?.points.map(([x, y]) => ({ x: found.tile.x + x, y: found.tile.y + y })) ?? [];
}
