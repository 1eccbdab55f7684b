import { EMPTY_GRID, gridOfRows, type Grid } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { inRows, type Positioned } from '../model/readingOrder.ts';
import { PAGE, type Layout, type Point, type Rect, type Size } from './layout.ts';
import { boundsAround, cornersOf } from './rects.ts';

/** The gap between the connected components of a diagram, in points. */
const GAP = 24;

/** The target ratio of width to height without a page width. */
const RATIO = 1.6;

/** The origin of each connected component, and the size of the whole diagram. */
export interface Packing extends Size {
  readonly origins: readonly Point[];
}

/**
 * Packs the connected components of a diagram into rows. Those with a position in `places` keep the author's rows. The rest wrap in reading order,
 * so that an edit moves other components little.
 */
export function packParts(sizes: readonly Size[], places: readonly Positioned[] = [], maxWidth?: number): Packing {
  const parts = sizes.map(({ width, height }, at) => ({ width, height, at, position: places[at]?.position }));
  const origins = parts.map((): Point => [0, 0]);
  let [x, y, rowHeight, width] = [0, 0, 0, 0];
  const put = (part: (typeof parts)[number], limit: number): void => {
    if (x > 0 && x + part.width > limit) [x, y, rowHeight] = [0, y + rowHeight + GAP, 0];
    origins[part.at] = [x, y];
    width = Math.max(width, x + part.width);
    rowHeight = Math.max(rowHeight, part.height);
    x += part.width + GAP;
  };
  for (const row of inRows(parts)) row.forEach((part, column) => put(part, column === 0 ? 0 : (maxWidth ?? Infinity)));
  const area = parts.reduce((sum, part) => sum + (part.width + GAP) * (part.height + GAP), 0);
  const widest = parts.reduce((most, part) => Math.max(most, part.width), Math.max(width, Math.sqrt(area * RATIO)));
  for (const part of parts) if (!part.position) put(part, maxWidth ?? widest);
  return { width, height: y + rowHeight, origins };
}

/** The layouts of the connected components, in reading order, as one. */
export function joinLayouts(parts: readonly Layout[], { width, height, origins }: Packing): Layout {
  if (parts[0] && parts.length === 1) return parts[0];
  const moved = parts.map((part, at) => moveLayout(part, origins[at] ?? [0, 0]));
  const rows = [...groupBy(parts.keys(), (at) => origins[at]?.[1]).values()];
  const gridOf = (key: 'grid' | 'movable'): Grid =>
    gridOfRows(rows.map((row) => row.map((at) => parts[at]?.contents.get(PAGE)?.[key] ?? EMPTY_GRID)));
  return {
    width,
    height,
    rects: new Map(moved.flatMap(({ rects }) => [...rects])),
    routes: new Map(moved.flatMap(({ routes }) => [...routes])),
    contents: new Map(parts.flatMap(({ contents }) => [...contents])).set(PAGE, {
      grid: gridOf('grid'),
      movable: gridOf('movable'),
      hiddenIds: [],
      isPlaced: false,
      role: undefined,
    }),
  };
}

type Geometry = Omit<Layout, keyof Size>;

/** Measures a geometry, and moves its top left corner to the origin. */
export function atOrigin(geometry: Geometry): Layout {
  const { x, y, width, height } = boundsAround([
    ...[...geometry.rects.values()].flatMap(cornersOf),
    ...[...geometry.routes.values()].flatMap(({ points, label }) => [...points, ...(label ? cornersOf(label) : [])]),
  ]);
  return { ...moveLayout(geometry, [-x, -y]), width, height };
}

function moveLayout(geometry: Geometry, [dx, dy]: Point): Geometry {
  if (dx === 0 && dy === 0) return geometry;
  const move = (rect: Rect): Rect => ({ ...rect, x: rect.x + dx, y: rect.y + dy });
  return {
    contents: geometry.contents,
    rects: new Map([...geometry.rects].map(([id, rect]) => [id, move(rect)])),
    routes: new Map(
      [...geometry.routes].map(([id, route]) => [
        id,
        {
          ...route,
          points: route.points.map(([x, y]): Point => [x + dx, y + dy]),
          label: route.label && move(route.label),
        },
      ]),
    ),
  };
}
