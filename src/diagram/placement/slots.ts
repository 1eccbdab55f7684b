import {
  directionOf,
  filterGrid,
  idsIn,
  putInSlot,
  SIDES,
  splitsAround,
  type Grid,
  type Side,
  type Slot,
} from '#core/model/grid.ts';
import { PAGE, type Axis, type Layout, type Point, type Rect } from '../layout/layout.ts';
import {
  across,
  boundsAround,
  clamp,
  cornersOf,
  lengthOf,
  middleOf,
  NO_RECT,
  pointOn,
  rangeOf,
} from '../layout/rects.ts';
import type { Siblings } from './siblings.ts';

/** How far outside an item, in points, a drop still counts as being at that item. Beside the page's rows, that is much farther. */
const REACH = { item: 8, page: 400 };
const MARKER = { thickness: 3, distance: 6 };

function boundsOf({ rects }: Layout, grid: Grid): Rect {
  return boundsAround(idsIn(grid).flatMap((id) => cornersOf(rects.get(id) ?? NO_RECT)));
}

/** The place that a drop at a point means. */
export function slotAt({ layout, grid, containerId }: Siblings, point: Point): Slot {
  const outside = (target: Grid, axis: Axis): number =>
    Math.abs(point[axis] - clamp(point[axis], rangeOf(boundsOf(layout, target), axis)));
  const beside = (target: Grid, axis: Axis): Slot => ({
    target,
    side: SIDES[axis === 0 ? 'row' : 'column'][point[axis] < middleOf(rangeOf(boundsOf(layout, target), axis)) ? 0 : 1],
  });
  const find = (target: Grid): Slot => {
    if (typeof target === 'string') {
      const offset = (axis: Axis): number => {
        const range = rangeOf(boundsOf(layout, target), axis);
        return outside(target, axis) + Math.min(0.5, Math.abs(point[axis] - middleOf(range)) / lengthOf(range));
      };
      return beside(target, offset(0) >= offset(1) ? 0 : 1);
    }
    const axis = target.direction === 'row' ? 0 : 1;
    const reach = axis === 1 && target === grid ? (containerId === PAGE ? REACH.page : Infinity) : REACH.item;
    const isAside = outside(target, across(axis)) > Math.max(reach, outside(target, axis));
    const distances = target.items.map((item) => outside(item, axis));
    const nearest = target.items[distances.indexOf(Math.min(...distances))];
    if (isAside || nearest === undefined) return beside(target, across(axis));
    return outside(nearest, axis) > REACH.item ? beside(nearest, axis) : find(nearest);
  };
  return find(grid);
}

/** The line that shows a slot. */
export function markerOf(layout: Layout, { target, side }: Slot): Rect {
  const [bounds, axis] = [boundsOf(layout, target), directionOf(side) === 'row' ? 0 : 1] as const;
  const [[start, end], [from, to]] = [rangeOf(bounds, axis), rangeOf(bounds, across(axis))];
  const middle = side === 'left' || side === 'above' ? start - MARKER.distance : end + MARKER.distance;
  return boundsAround([
    pointOn(axis, middle - MARKER.thickness / 2, from),
    pointOn(axis, middle + MARKER.thickness / 2, to),
  ]);
}

/** The siblings with some of them in a slot, in their present arrangement. Undefined if nothing would move. */
export function moveToSlot(siblings: Siblings, ids: readonly string[], slot: Slot): Siblings | undefined {
  const grid = putInSlot(
    siblings.grid,
    filterGrid(siblings.grid, (id) => ids.includes(id)),
    slot,
  );
  return JSON.stringify(grid) === JSON.stringify(siblings.grid) ? undefined : { ...siblings, grid };
}

/** The slots toward one side of a node, nearest first. Upward and downward, a node gets its own row before it joins the next one. */
export function slotsToward({ grid }: Siblings, id: string, side: Side): Slot[] {
  const direction = directionOf(side);
  return (splitsAround(grid, id) ?? []).flatMap((split): Slot[] => {
    if (split.direction !== direction) return [{ target: split, side }];
    const at = split.items.findIndex((item) => splitsAround(item, id));
    const further = side === SIDES[direction][0] ? split.items.slice(0, at).reverse() : split.items.slice(at + 1);
    return further.map((target) => ({ target, side: direction === 'row' ? side : 'right' }));
  });
}
