import type { ElementId } from '../../core/model/element.ts';
import type { Sized } from './sizeBoxes.ts';

/** A box of the canvas in its place; `x` and `y` count from the corner of its parent, in CSS pixels. */
export interface PlacedBox {
  readonly id: ElementId;
  readonly parentId: ElementId | undefined;
  readonly form: 'container' | 'leaf' | 'chip';
  readonly x: number;
  readonly y: number;
  /** The corner counted from the corner of the canvas. */
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The position of a box, and the width that its container gives it. */
export type Slot = Pick<PlacedBox, 'x' | 'y' | 'left' | 'top' | 'width'>;

/** One box in its slot. */
export function placeBox({ node, height }: Sized, slot: Slot): PlacedBox {
  return { id: node.id, parentId: node.parentId, form: node.form, ...slot, height };
}

/** The slots of the children of a box. A column is stretched to the width of its container. */
export function childSlots({ inner, beside }: Sized, at: Slot): readonly (readonly [Sized, Slot])[] {
  return inner.map(({ sized, x, y }) => [
    sized,
    { x, y, left: at.left + x, top: at.top + y, width: beside === undefined ? sized.width : at.width - beside },
  ]);
}

/** A box and all its descendants, parents first. */
export function placeBoxes(sized: Sized, slot: Slot): PlacedBox[] {
  return [placeBox(sized, slot), ...childSlots(sized, slot).flatMap(([child, at]) => placeBoxes(child, at))];
}
