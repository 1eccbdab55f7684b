import type { Layout } from '../layout/layout.ts';
import { packParts } from '../layout/packLayouts.ts';
import type { PlacedTile, Tile } from './tile.ts';
import type { TiledDrawing } from './tiledDrawing.ts';

interface Placement {
  readonly tile: Tile;
  readonly placed: PlacedTile;
  readonly x: number;
  readonly y: number;
}

interface TilePlacements extends Pick<TiledDrawing, 'boxCount' | 'centerX'> {
  readonly placements: readonly Placement[];
  readonly size: Pick<Layout, 'width' | 'height'>;
}

/** Packs the tiles as an export packs the parts of a diagram. The smallest rectangle around them begins at the origin. */
export function placeTiles(tiles: readonly Tile[], layouts: readonly Layout[]): TilePlacements {
  const { origins } = packParts(layouts, tiles);
  const packed = tiles.flatMap((tile, at): Placement[] => {
    const [layout, origin] = [layouts[at], origins[at]];
    return layout && origin ? [{ tile, placed: tile.place(layout), x: origin[0], y: origin[1] }] : [];
  });
  if (packed.length === 0) return { placements: [], size: { width: 0, height: 0 }, boxCount: 0, centerX: 0 };
  let [left, top, right, bottom, boxCount, sumOfX] = [Infinity, Infinity, -Infinity, -Infinity, 0, 0];
  for (const { placed, x, y } of packed) {
    const { bounds, boxes } = placed;
    left = Math.min(left, x + bounds.x);
    top = Math.min(top, y + bounds.y);
    right = Math.max(right, x + bounds.x + bounds.width);
    bottom = Math.max(bottom, y + bounds.y + bounds.height);
    boxCount += boxes.count;
    sumOfX += boxes.sumOfX + boxes.count * x;
  }
  return {
    placements: packed.map(({ tile, placed, x, y }) => ({ tile, placed, x: x - left, y: y - top })),
    size: { width: right - left, height: bottom - top },
    boxCount,
    centerX: boxCount === 0 ? 0 : sumOfX / boxCount - left,
  };
}
