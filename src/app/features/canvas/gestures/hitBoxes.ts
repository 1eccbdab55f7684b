import type { ElementId } from '../../../../core/model/element.ts';
import { CANVAS_SIZES } from '../../../../diagram/canvas/canvasSizes.ts';
import type { PlacedBox } from '../../../../diagram/canvas/layoutCanvas.ts';
import type { Rectangle } from '../routeLink.ts';

const HALF_GAP = CANVAS_SIZES.gap / 2;
const LINE = 4;

/** A point of the canvas, in its own pixels. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The boxes under a point, innermost first. What is being dragged, with all inside it, is not under the point. */
export function hitBoxes(boxes: readonly PlacedBox[], { x, y }: Point, exceptId?: ElementId): readonly ElementId[] {
  const dragged = new Set<ElementId>(exceptId === undefined ? [] : [exceptId]);
  const hits: ElementId[] = [];
  for (const box of boxes) {
    if (box.parentId !== undefined && dragged.has(box.parentId)) dragged.add(box.id);
    if (dragged.has(box.id)) continue;
    const isInside = x >= box.left && x <= box.left + box.width && y >= box.top && y <= box.top + box.height;
    if (isInside) hits.unshift(box.id);
  }
  return hits;
}

/** Where in its container something is to stand; what is dragged there is no sibling of itself. */
interface Spot {
  readonly parentId: ElementId;
  readonly exceptId?: ElementId;
}

/**
 * The sibling before which something dropped at the point would stand; undefined: behind all. What comes from elsewhere stands
 * there, too, if it is dropped on the header of the container.
 */
export function siblingBehind(boxes: readonly PlacedBox[], { x, y }: Point, spot: Spot): ElementId | undefined {
  const parent = boxes.find((box) => box.id === spot.parentId);
  const isAtHome = boxes.some((box) => box.id === spot.exceptId && box.parentId === spot.parentId);
  if (parent && !isAtHome && y < parent.top + CANVAS_SIZES.header) return undefined;
  const siblings = siblingsAt(boxes, spot);
  const isBehind = (box: PlacedBox): boolean => y < box.top + box.height / 2;
  const isRightOf = (box: PlacedBox): boolean => x < box.left + box.width / 2;
  return siblings.find((box) => {
    if (!isInRow(boxes, box)) return isBehind(box);
    // Members form one row, chips may form several.
    if (box.form === 'container') return isRightOf(box);
    return y < box.top - HALF_GAP || (y <= box.top + box.height + HALF_GAP && isRightOf(box));
  })?.id;
}

/** Whether the box and its siblings of the same form are side by side. */
function isInRow(boxes: readonly PlacedBox[], { parentId, form, left }: PlacedBox): boolean {
  return boxes.some((box) => box.parentId === parentId && box.form === form && box.left !== left);
}

/** The line that shows where a dragged box would stand: before this sibling, or behind the last. */
export function landingLine(
  boxes: readonly PlacedBox[],
  spot: Spot,
  beforeId: ElementId | undefined,
): Rectangle | undefined {
  const siblings = siblingsAt(boxes, spot);
  const at = siblings.findIndex((box) => box.id === beforeId);
  const behind = siblings[at];
  const ahead = siblings.at(-1);
  const beside = behind ?? ahead;
  if (!beside) return undefined;
  const { left, top, width, height } = beside;
  if (isInRow(boxes, beside)) {
    const center = beside === behind ? left - HALF_GAP : left + width + HALF_GAP;
    return { left: center - LINE / 2, width: LINE, top, height };
  }
  const middle = beside === behind ? behind.top - HALF_GAP : beside.top + beside.height + HALF_GAP;
  return { left, width, top: middle - LINE / 2, height: LINE };
}

/** Boxes in the same container that stand together with the dragged one: chips are at the foot. */
function siblingsAt(boxes: readonly PlacedBox[], { parentId, exceptId }: Spot): readonly PlacedBox[] {
  const dragged = boxes.find((box) => box.id === exceptId);
  const siblings = boxes.filter(
    (box) => box.parentId === parentId && box.id !== exceptId && (box.form === 'chip') === (dragged?.form === 'chip'),
  );
  // What is below a row of members has no place in that row.
  const isBesideRow =
    dragged?.parentId === parentId && siblings.some((box) => isInRow(boxes, box) || isInRow(boxes, dragged));
  return isBesideRow ? siblings.filter((box) => box.form === dragged.form) : siblings;
}
