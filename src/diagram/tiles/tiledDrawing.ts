import type { ElementId } from '#core/model/element.ts';
import type { Finding } from '#core/rules/rule.ts';
import type { Drawing, DrawingItem } from '../drawing/drawing.ts';
import type { Rect, Layout } from '../layout/layout.ts';
import type { LegendEntry } from '../legend/legendOf.ts';
import type { Palette } from '../model/theme.ts';

/** A tile with its position in the drawing. */
export interface DrawnTile {
  /** The tile's id, which is stable across most edits. */
  readonly id: string;
  /** The position of its origin in the drawing. */
  readonly x: number;
  readonly y: number;
  /** The tile's bounds, in its own coordinates like its items. */
  readonly bounds: Rect;
  /** The tile's items, drawn on first use. The same array is returned while the tile's appearance and labels are unchanged. */
  items(): readonly DrawingItem[];
  /** The findings that `locate` places in this tile, in their original order. */
  findings(): readonly Finding[];
}

export interface TileItem {
  readonly tile: DrawnTile;
  readonly item: DrawingItem;
}

/** The drawing that the page shows. It has the same items as a `Drawing` for an image file, but creates them on demand. */
export interface TiledDrawing extends Pick<Drawing, 'view'> {
  readonly title: string;
  /** Its font, and the colors of its legend. */
  readonly palette: Palette;
  /** In reading order. */
  readonly tiles: readonly DrawnTile[];
  /** The number of boxes and rows. */
  readonly boxCount: number;
  /** The mean x coordinate of the centers of all boxes and rows. */
  readonly centerX: number;
  /**
   * The item that represents an element: its own item, a line of one of its parts (for a DRBD resource), or the nearest drawn element's item.
   * Undefined if there is none.
   */
  locate(elementId: ElementId): TileItem | undefined;
  /** The geometry of all tiles, in the coordinates of the drawing. Undefined if Graphviz has placed the boxes. */
  layout(): Layout | undefined;
  legend(): readonly LegendEntry[];
}
