import { memoize } from '#core/lazy.ts';
import { completeGrid, EMPTY_GRID, filterGrid, idsIn, joinGrids, mapGrid, type Grid } from '#core/model/grid.ts';
import { PAGE, type Layout } from '../layout/layout.ts';

/** What the author can arrange on the page or in one frame. */
export interface Siblings {
  readonly layout: Layout;
  readonly containerId: string;
  readonly grid: Grid;
}

/** The siblings in each container that can be arranged. */
export const siblingsIn = memoize((layout: Layout): ReadonlyMap<string, Siblings> => {
  const found = new Map<string, Siblings>();
  const gridOf = (id: string): Grid =>
    mapGrid(layout.contents.get(id)?.movable ?? EMPTY_GRID, (one) =>
      layout.contents.get(one)?.role === 'decoration' ? gridOf(one) : one,
    );
  const visit = (containerId: string): void => {
    const content = layout.contents.get(containerId);
    if (!content) return;
    const grid = gridOf(containerId);
    found.set(containerId, { layout, containerId, grid });
    idsIn(grid).forEach(visit);
  };
  visit(PAGE);
  return found;
});

const byChild = memoize(
  (layout: Layout) =>
    new Map([...siblingsIn(layout).values()].flatMap((one) => idsIn(one.grid).map((id) => [id, one] as const))),
);

/** The siblings among which a node is. Undefined if it cannot be placed. */
export function siblingsOf(layout: Layout, id: string): Siblings | undefined {
  return byChild(layout).get(id);
}

/**
 * The grid that a view stores after one container has been rearranged. It also fixes the containers around that one, which could otherwise wrap
 * differently. Frames that the author has not arranged stay automatic, and what these layers do not show keeps its place.
 */
export function gridToStore({ layout, containerId, grid }: Siblings, stored: Grid = EMPTY_GRID): Grid {
  const arranged = new Set(idsIn(grid));
  const write = (id: string): Grid => {
    const siblings = siblingsIn(layout).get(id);
    if (!siblings) return id;
    const own = id === containerId ? grid : filterGrid(siblings.grid, (one) => !arranged.has(one));
    const inner = mapGrid(own, write);
    // Only the first outline of a frame has the id of its element.
    if (id === PAGE || id.includes('~')) return inner;
    const isFixed = id === containerId || layout.contents.get(id)?.isPlaced || idsIn(inner).length > idsIn(own).length;
    return isFixed ? joinGrids('column', [id, inner]) : id;
  };
  const written = write(PAGE);
  const [ids, replaced] = [
    new Set(idsIn(written)),
    new Set([...layout.contents.values()].flatMap(({ hiddenIds }) => hiddenIds)),
  ];
  return completeGrid(
    written,
    filterGrid(stored, (id) => ids.has(id) || !(siblingsOf(layout, id) || replaced.has(id))),
  );
}
