import type { Design } from '../../core/model/design.ts';
import type { ElementId } from '../../core/model/element.ts';
import { nearestShown } from '../../core/model/nearestShown.ts';
import type { CanvasTree } from '../../diagram/canvas/arrangeCanvas.ts';
import { engine } from '../../engine/editorEngine.ts';

const pillsOf = new WeakMap<CanvasTree, ReadonlySet<ElementId>>();

/**
 * The element on the canvas that stands for this one: itself, or the nearest that it belongs to or names which has a box or
 * a pill. Undefined if none has.
 */
export function boxOf(design: Design, id: ElementId): ElementId | undefined {
  const { index } = engine.analyze(design);
  const tree = engine.canvas(design);
  let pills = pillsOf.get(tree);
  if (!pills)
    pillsOf.set(
      tree,
      (pills = new Set(tree.links.flatMap(({ whole }) => (whole?.pill === undefined ? [] : [whole.elementId])))),
    );
  const shown = pills;
  return nearestShown(index, id, (at) => (tree.node(at) || shown.has(at) ? at : undefined));
}

/** More selected elements than this were not picked one by one, and their stand-ins tell nothing. */
const MAX_STAND_INS = 20;

/** The boxes and pills that stand for selected elements without a box of their own. */
export function proxiesFor(design: Design, selection: readonly ElementId[]): ReadonlySet<ElementId> {
  if (selection.length > MAX_STAND_INS) return new Set();
  const boxes = selection.map((id) => boxOf(design, id)).filter((id) => id !== undefined);
  return new Set(boxes.filter((id) => !selection.includes(id)));
}
