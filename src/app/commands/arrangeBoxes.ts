import { allow } from '#core/edits/verdict.ts';
import type { ElementId } from '#core/model/element.ts';
import { selectedElements } from '../state/selection.ts';
import { shownDrawing } from '../state/shownDrawing.ts';
import { patchShownView, shownView } from '../state/shownView.ts';
import { applyVerdict, currentDesign, notify } from '../state/store.ts';
import { gridOf, isVisibleChange, moveToSlot, rowsOf, storeGrid, type BoxRow, type Slot } from './boxRows.ts';
import { moveToTier, tierSlotsToward, withoutTiers } from './boxTiers.ts';

export type Direction = 'left' | 'right' | 'up' | 'down';

/** Moves the selected top-level boxes by one place, one tier or one row. */
export function nudgeSelected(direction: Direction): void {
  const [design, drawing, selected] = [currentDesign(), shownDrawing(), selectedElements()];
  const rows = drawing ? rowsOf(design, drawing) : [];
  const ids = gridOf(rows)
    .flat()
    .filter((id) => selected.includes(id));
  const [first] = ids;
  if (first === undefined) {
    notify('Only top-level boxes can be positioned. To reorder other boxes, use Move earlier and Move later.', 'bad');
    return;
  }
  const name = ids.length === 1 ? design.elements[first]?.name || 'unnamed' : `${ids.length} boxes`;
  const label = `Move ${name} ${direction}`;
  const step = { left: undefined, right: undefined, up: -1, down: 1 } as const;
  const [row, by] = [rows.find(({ boxes }) => boxes.some(({ id }) => id === first)), step[direction]];
  const tiers =
    row &&
    by &&
    tierSlotsToward(row, ids, by)
      .map((slot) => moveToTier(row, ids, slot))
      .find(Boolean);
  const grid = tiers
    ? gridOf(rows)
    : slotsToward(direction, rows, first)
        .map((slot) => moveToSlot(rows, ids, slot))
        .find((one) => isVisibleChange(rows, one));
  const choices = tiers ?? (by && withoutTiers(rows, ids));
  if (grid) applyVerdict(allow(label, (current) => storeGrid(current, grid, choices)));
  else notify(`${name} cannot move farther ${direction}.`, 'bad');
}

/** The slots that a box can move to, nearest first. A box gets its own row before it joins the next row. */
function slotsToward(direction: Direction, rows: readonly BoxRow[], id: ElementId): Slot[] {
  const grid = gridOf(rows);
  const row = grid.findIndex((ids) => ids.includes(id));
  const ids = grid[row] ?? [];
  const column = ids.indexOf(id);
  const columns = [...ids.keys(), ids.length].map((one) => ({ row, column: one }));
  const endOf = (other: number): Slot[] => (grid[other] ? [{ row: other, column: grid[other].length }] : []);
  switch (direction) {
    case 'left':
      return columns.slice(0, column).toReversed();
    case 'right':
      return columns.slice(column + 2);
    case 'up':
      return [{ row, column: 'new row' }, ...endOf(row - 1)];
    case 'down':
      return [{ row: row + 1, column: 'new row' }, ...endOf(row + 1)];
  }
}

/** Discards all stored positions. */
export function autoArrange(): void {
  if (shownView(currentDesign()).positions === undefined) notify('The diagram is already arranged automatically.');
  else applyVerdict(allow('Auto-arrange', (design) => patchShownView(design, { positions: undefined })));
}
