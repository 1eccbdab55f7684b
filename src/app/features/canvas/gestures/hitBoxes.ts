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
  readonly parentId: ElementId | undefined;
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
  if (parent) return siblings.find(isBehind)?.id;
  const isInRow = siblings[0]?.form === 'chip';
  return siblings.find((box) =>
    isInRow
      ? y < box.top || (y <= box.top + box.height && x < box.left + box.width / 2)
      : x < box.left || (x <= box.left + box.width && isBehind(box)),
  )?.id;
}

/** The line that shows where a dragged box would stand: before this sibling, or behind the last. Chips of the root have none. */
export function landingLine(
  boxes: readonly PlacedBox[],
  spot: Spot,
  beforeId: ElementId | undefined,
): Rectangle | undefined {
  const siblings = siblingsAt(boxes, spot);
  const at = siblings.findIndex((box) => box.id === beforeId);
  const behind = siblings[at];
  const ahead = siblings.at(at === -1 ? -1 : at - 1);
  const isFirst = at === 0;
  const beside = behind && (isFirst || ahead?.left === behind.left) ? behind : ahead;
  if (!beside || (spot.parentId === undefined && beside.form === 'chip')) return undefined;
  const { left, width } = beside;
  const middle = beside === behind ? behind.top - HALF_GAP : beside.top + beside.height + HALF_GAP;
  return { left, width, top: middle - LINE / 2, height: LINE };
}

/** Boxes in the same container that stand together with the dragged one: chips are at the foot. */
function siblingsAt(boxes: readonly PlacedBox[], { parentId, exceptId }: Spot): readonly PlacedBox[] {
  const isChip = boxes.find((box) => box.id === exceptId)?.form === 'chip';
  return boxes.filter((box) => box.parentId === parentId && box.id !== exceptId && (box.form === 'chip') === isChip);
}
