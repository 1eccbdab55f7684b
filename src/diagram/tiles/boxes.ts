import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Rect } from '../layout/layout.ts';
import type { DrawnTile, TiledDrawing } from './tiledDrawing.ts';

/** A frame, card or row in the coordinates of the whole drawing. An element can have several, such as its standby rows. */
export interface Box extends Rect {
  readonly id: ElementId;
  /** The key of its drawing item. */
  readonly key: string;
  /** The box that contains this box. */
  readonly parent: Box | undefined;
  readonly isStandby: boolean;
}

/** The boxes of a tile, outermost first. */
export const boxesIn = memoize((tile: DrawnTile): readonly Box[] => {
  const byKey = new Map<string | undefined, Box | undefined>();
  return tile.items().flatMap(({ key, parentKey, elementId: id, frame, isCaption, isStandby = false }) => {
    const parent = byKey.get(parentKey);
    if (!frame) return [];
    const box = { ...frame, x: tile.x + frame.x, y: tile.y + frame.y, id, key, parent, isStandby };
    // A decorative frame is skipped: what it encloses belongs to the box around it.
    byKey.set(key, isCaption ? parent : box);
    return isCaption ? [] : [box];
  });
});

/** All boxes. This draws every tile. */
export const boxesOf = memoize((drawing: TiledDrawing): readonly Box[] => drawing.tiles.flatMap(boxesIn));

/** The box where an element currently runs, as opposed to its standby rows. */
export function findBox(drawing: TiledDrawing, id: ElementId | undefined): Box | undefined {
  const tile = id === undefined ? undefined : drawing.locate(id)?.tile;
  return tile && boxesIn(tile).find((box) => box.id === id && !box.isStandby);
}

/** A box and the boxes around it, innermost first. */
export function boxesAround(box: Box | undefined): Box[] {
  return box ? [box, ...boxesAround(box.parent)] : [];
}

export function tileBounds({ x, y, bounds }: DrawnTile): Rect {
  return { ...bounds, x: x + bounds.x, y: y + bounds.y };
}

/** The id of a box in the layout. A row has no node there. */
export function nodeIdOf({ key }: Box): string {
  return key.slice(key.indexOf(' ') + 1);
}
