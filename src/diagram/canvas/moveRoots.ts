import { MAX_COORDINATE, type Position } from '../../core/model/design.ts';
import type { ElementId } from '../../core/model/element.ts';
import { nearestFreePlace, type Direction, type Rectangle } from './freeSpace.ts';
import type { PlacedBox } from './layoutCanvas.ts';

const ANY_DIRECTION: readonly Direction[] = ['down', 'right', 'left', 'up'];

/**
 * The places of the top-level boxes after some were moved. The others stay; a moved box that would cover one goes to the
 * nearest free place in one of the directions.
 */
export function moveRoots(
  boxes: readonly PlacedBox[],
  moves: ReadonlyMap<ElementId, Position>,
  directions: readonly Direction[] = ANY_DIRECTION,
): ReadonlyMap<ElementId, Rectangle> {
  const roots = boxes.filter(({ parentId }) => parentId === undefined);
  const places = new Map<ElementId, Rectangle>(roots.flatMap((box) => (moves.has(box.id) ? [] : [[box.id, box]])));
  for (const { id, width, height } of roots) {
    const to = moves.get(id);
    if (!to) continue;
    const wanted = { left: Math.round(to.x), top: Math.round(to.y), width, height };
    places.set(id, nearestFreePlace(wanted, [...places.values()], directions));
  }
  return places;
}

/** The moves that shift the top-level boxes among `ids` by a distance. */
export function shiftedBy(
  boxes: readonly PlacedBox[],
  ids: readonly ElementId[],
  by: Position,
): ReadonlyMap<ElementId, Position> {
  const roots = boxes.filter(({ id, parentId }) => parentId === undefined && ids.includes(id));
  return new Map(roots.map(({ id, left, top }) => [id, { x: left + by.x, y: top + by.y }]));
}

/** The places as the value of `view.positions`. */
export function toPositions(places: ReadonlyMap<ElementId, Rectangle>): Record<ElementId, Position> {
  // Adding 0 turns -0 into 0, which is what a saved file would contain.
  const clamp = (value: number): number => Math.max(-MAX_COORDINATE, Math.min(MAX_COORDINATE, value)) + 0;
  return Object.fromEntries([...places].map(([id, { left, top }]) => [id, { x: clamp(left), y: clamp(top) }]));
}
