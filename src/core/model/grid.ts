/** Nested rows and columns of ids. */
export type Grid = string | Split;

export interface Split {
  readonly direction: 'row' | 'column';
  readonly items: readonly Grid[];
}

export type Side = 'left' | 'right' | 'above' | 'below';

/** A place beside a part of a grid. A split is identified by its object. */
export interface Slot {
  readonly target: Grid;
  readonly side: Side;
}

export const EMPTY_GRID: Split = { direction: 'column', items: [] };

/** The side before and the side after an item of a split. */
export const SIDES = { row: ['left', 'right'], column: ['above', 'below'] } as const;

export function directionOf(side: Side): Split['direction'] {
  return side === 'left' || side === 'right' ? 'row' : 'column';
}

/** Joins grids in the normal form: a split has at least two items, and none of its own direction. */
export function joinGrids(direction: Split['direction'], grids: readonly Grid[]): Grid {
  const items = grids.flatMap((one) =>
    typeof one !== 'string' && (one.direction === direction || one.items.length === 0) ? one.items : [one],
  );
  return items.length > 1 ? { direction, items } : (items[0] ?? EMPTY_GRID);
}

export function gridOfRows(rows: readonly (readonly Grid[])[]): Grid {
  return joinGrids(
    'column',
    rows.map((row) => joinGrids('row', row)),
  );
}

/** The ids in reading order. */
export function idsIn(grid: Grid = EMPTY_GRID): string[] {
  return typeof grid === 'string' ? [grid] : grid.items.flatMap((item) => idsIn(item));
}

/** Replaces each id in reading order. Undefined removes it. */
export function mapGrid(grid: Grid, replace: (id: string) => Grid | undefined): Grid {
  if (typeof grid === 'string') return replace(grid) ?? EMPTY_GRID;
  return joinGrids(
    grid.direction,
    grid.items.map((item) => mapGrid(item, replace)),
  );
}

export function filterGrid(grid: Grid, keeps: (id: string) => boolean): Grid {
  return mapGrid(grid, (id) => (keeps(id) ? id : undefined));
}

/** The splits around an id, innermost first. Undefined if the grid lacks the id. */
export function splitsAround(grid: Grid, id: string): Split[] | undefined {
  if (typeof grid === 'string') return grid === id ? [] : undefined;
  for (const item of grid.items) {
    const inner = splitsAround(item, id);
    if (inner) return [...inner, grid];
  }
  return undefined;
}

/** Puts items into a slot, and removes them from their former places. No other two items change their order. */
export function putInSlot(grid: Grid, moved: Grid, { target, side }: Slot): Grid {
  const [ids, direction] = [new Set(idsIn(moved)), directionOf(side)];
  const visit = (one: Grid): Grid => {
    const rest =
      typeof one === 'string' ? (ids.has(one) ? EMPTY_GRID : one) : joinGrids(one.direction, one.items.map(visit));
    if (one !== target) return rest;
    return joinGrids(direction, side === SIDES[direction][0] ? [moved, rest] : [rest, moved]);
  };
  return visit(grid);
}

/** Adds the ids that only `model` has, each next to its neighbor there. */
export function completeGrid(grid: Grid, model: Grid): Grid {
  const known = new Set(idsIn(grid));
  const knownIn = (one: Grid): string[] => idsIn(one).filter((id) => known.has(id));
  if (knownIn(model).length === 0) return joinGrids('column', [grid, model]);
  let result = grid;
  const visit = (split: Grid): void => {
    if (typeof split === 'string') return;
    const { direction, items } = split;
    let [previous, missing]: [string | undefined, Grid[]] = [undefined, []];
    const flush = (next?: string): void => {
      const anchor = previous ?? next;
      if (anchor === undefined || missing.length === 0) return;
      const [around] = splitsAround(result, anchor) ?? [];
      const target = direction === 'column' && around?.direction === 'row' ? around : anchor;
      result = putInSlot(result, joinGrids(direction, missing), {
        target,
        side: SIDES[direction][previous === undefined ? 0 : 1],
      });
      missing = [];
    };
    for (const item of items) {
      const own = knownIn(item);
      if (own.length === 0) missing.push(item);
      else {
        flush(own[0]);
        previous = own.at(-1);
      }
    }
    flush();
    for (const item of items) if (knownIn(item).length > 0) visit(item);
  };
  visit(model);
  return result;
}

/** True if one rectangle can surround those of the ids that the grid has, and nothing else. */
export function areTogether(grid: Grid, ids: ReadonlySet<string>): boolean {
  if (typeof grid === 'string') return true;
  const holds = grid.items.map((item) => idsIn(item).some((id) => ids.has(id)));
  const [only, ...others] = grid.items.slice(holds.indexOf(true), holds.lastIndexOf(true) + 1);
  if (only === undefined) return true;
  return others.length === 0
    ? areTogether(only, ids)
    : [only, ...others].flatMap((one) => idsIn(one)).every((id) => ids.has(id));
}
