import { memoize } from '../../core/lazy.ts';
import type { Design } from '../../core/model/design.ts';
import type { ElementId } from '../../core/model/element.ts';
import { nearestShown } from '../../core/model/nearestShown.ts';
import { engine } from '../../engine/editorEngine.ts';

/**
 * The element on the canvas that stands for this one: itself, or the nearest that it belongs to or names which has a box or
 * a pill. Undefined if none has.
 */
export function boxOf(design: Design, id: ElementId): ElementId | undefined {
  const { index } = engine.analyze(design).groupOf(id);
  const tree = engine.canvas(design);
  if (tree.node(id)) return id;
  const { pills } = tree.sectionOf(id);
  return nearestShown(index, id, (at) => (tree.node(at) || pills.has(at) ? at : undefined));
}

/** More selected elements than this were not picked one by one, and their stand-ins tell nothing. */
const MAX_STAND_INS = 20;

/** The boxes and pills that stand for selected elements without a box of their own. */
export function proxiesFor(design: Design, selection: readonly ElementId[]): ReadonlySet<ElementId> {
  return cachedProxies(design)(selection);
}

const cachedProxies = memoize((design: Design) =>
  memoize((selection: readonly ElementId[]): ReadonlySet<ElementId> => {
    if (selection.length > MAX_STAND_INS) return new Set();
    const boxes = selection.map((id) => boxOf(design, id)).filter((id) => id !== undefined);
    return new Set(boxes.filter((id) => !selection.includes(id)));
  }),
);
