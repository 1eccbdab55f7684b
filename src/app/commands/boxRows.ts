import { MAX_COORDINATE, type Design, type Position } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Band, Rect } from '#diagram/layout/scene.ts';
import { connectedBoxes, type Box } from '#diagram/tiles/boxes.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { engine } from '#engine/editorEngine.ts';
import { patchShownView, shownView } from '../state/shownView.ts';

/** A row of the diagram, with its top-level elements from left to right. */
export interface BoxRow {
  readonly top: number;
  readonly bottom: number;
  readonly boxes: readonly RowBox[];
}

export interface RowBox extends Box {
  /** Boxes that are connected by lines have the same group number. */
  readonly group: number;
  /** The tiers of its tile, in the coordinates of the drawing. */
  readonly tiers: readonly Band[];
}

/** A place among the rows: before a column of a row, or in a new row above that row. */
export interface Slot {
  readonly row: number;
  readonly column: number | 'new row';
}

/** The top-level elements, row by row. */
export type Grid = readonly (readonly ElementId[])[];

/** The tiers to store for some top-level boxes. An empty entry removes a stored tier. */
export type TierChoices = ReadonlyMap<ElementId, Pick<Position, 'row' | 'keepsRow'>>;

/** The distance between stored positions. Only their order matters. */
const SPACING = 400;
/** The margin above and below a row that counts as part of the row, in points. */
export const ROW_MARGIN = 8;

/** The rows as they are drawn. A container in a hidden layer is represented by its first box. */
export function rowsOf(design: Design, drawing: TiledDrawing): readonly BoxRow[] {
  const groups = drawing.tiles.flatMap((tile) =>
    connectedBoxes(tile).map((boxes) => ({
      boxes,
      tiers: tile.tiers.map(({ top, bottom }) => ({ top: tile.y + top, bottom: tile.y + bottom })),
      top: Math.min(...boxes.map(({ y }) => y)),
      bottom: Math.max(...boxes.map(({ y, height }) => y + height)),
    })),
  );
  const rows: { top: number; bottom: number; boxes: RowBox[] }[] = [];
  const seen = new Set<ElementId>();
  for (const [group, { top, bottom, tiers, boxes: all }] of groups.toSorted((a, b) => a.top - b.top).entries()) {
    const boxes = all.flatMap((box) => {
      const id = rootOf(design, box.id);
      if (seen.has(id) || !design.elements[id]) return [];
      seen.add(id);
      return [{ ...box, id, group, tiers }];
    });
    const last = rows.at(-1);
    if (last && top < last.bottom) {
      last.bottom = Math.max(last.bottom, bottom);
      last.boxes.push(...boxes);
    } else if (boxes.length > 0) rows.push({ top, bottom, boxes });
  }
  for (const { boxes } of rows) boxes.sort((a, b) => centerOf(a) - centerOf(b));
  return rows;
}

/** The outermost container of an element, or the element itself. */
export function rootOf(design: Design, id: ElementId): ElementId {
  const parentId = engine.nesting(design).containerOf(id);
  return parentId === undefined ? id : rootOf(design, parentId);
}

export function slotAt(rows: readonly BoxRow[], { x, y }: Position): Slot {
  const row = rows.filter(({ bottom }) => bottom + ROW_MARGIN < y).length;
  const found = rows[row];
  if (!found || y < found.top - ROW_MARGIN) return { row, column: 'new row' };
  return { row, column: found.boxes.filter((box) => centerOf(box) < x).length };
}

export function gridOf(rows: readonly BoxRow[]): Grid {
  return rows.map(({ boxes }) => boxes.map(({ id }) => id));
}

/** Returns the grid with `ids` placed in a slot. If the move would separate boxes from those that they are connected to, the connected boxes move too. */
export function moveToSlot(rows: readonly BoxRow[], ids: readonly ElementId[], slot: Slot): Grid {
  const boxes = rows.flatMap((row) => row.boxes);
  const groups = new Set(boxes.filter(({ id }) => ids.includes(id)).map(({ group }) => group));
  const connected = boxes.filter(({ group }) => groups.has(group)).map(({ id }) => id);
  const alone = insert(gridOf(rows), ids, slot);
  const isTogether = alone.some((row) => {
    const first = row.findIndex((id) => connected.includes(id));
    return connected.every((id) => row.slice(first, first + connected.length).includes(id));
  });
  return isTogether ? alone : insert(gridOf(rows), [...new Set([...connected, ...ids])], slot);
}

function insert(grid: Grid, ids: readonly ElementId[], { row, column }: Slot): Grid {
  const others = (part: readonly ElementId[] = []): ElementId[] => part.filter((id) => !ids.includes(id));
  const [above, below] = [grid.slice(0, row).map(others), grid.slice(row).map(others)];
  const rows =
    column === 'new row'
      ? [...above, ids, ...below]
      : [
          ...above,
          [...others(grid[row]?.slice(0, column)), ...ids, ...others(grid[row]?.slice(column))],
          ...below.slice(1),
        ];
  return rows.filter((part) => part.length > 0);
}

/** False if `grid` matches `rows`, or differs only in the order of connected boxes in different tiers. */
export function isVisibleChange(rows: readonly BoxRow[], grid: Grid): boolean {
  return rows.some(({ boxes }, row) => {
    const columns = new Map(grid[row]?.map((id, column) => [id, column]));
    if (columns.size !== boxes.length || boxes.some(({ id }) => !columns.has(id))) return true;
    const columnOf = ({ id }: Box): number => columns.get(id) ?? 0;
    const isBeside = (a: RowBox, b: RowBox): boolean =>
      a.group !== b.group || (a.y < b.y + b.height && b.y < a.y + a.height);
    return boxes.some(
      (a, at) => columnOf(a) !== at && boxes.slice(at + 1).some((b) => columnOf(b) < columnOf(a) && isBeside(a, b)),
    );
  });
}

/** Stores a grid as `view.positions`. A container without a position inherits the position of an element moved into it. */
export function storeGrid(design: Design, grid: Grid, choices?: TierChoices): Design {
  const placed = new Set(grid.flat());
  const stored = new Map(Object.entries(shownView(design).positions ?? {}));
  const coordinate = (index: number): number => Math.min(MAX_COORDINATE, index * SPACING);
  const entries = grid.flatMap((ids, row) =>
    ids.flatMap((id, column) => {
      const root = rootOf(design, id);
      if (!design.elements[id] || (root !== id && placed.has(root))) return [];
      placed.add(root);
      const tier = choices?.get(id) ?? stored.get(id);
      return [[root, { ...tier, x: coordinate(column), y: coordinate(row) }] as const];
    }),
  );
  // A box in a hidden layer keeps its position. A network does not, because its position would keep its servers from moving.
  const kept = [...stored].filter(([id]) => {
    const node = engine.nesting(design).node(id);
    return node !== undefined && node.form !== 'chip' && node.parentId === undefined && !placed.has(id);
  });
  return patchShownView(design, { positions: Object.fromEntries([...kept, ...entries]) });
}

function centerOf({ x, width }: Rect): number {
  return x + width / 2;
}
