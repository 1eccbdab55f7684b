import { patchView } from '../../../../core/edits/patchView.ts';
import { allow, type Verdict } from '../../../../core/edits/verdict.ts';
import type { Design } from '../../../../core/model/design.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { CANVAS_SIZES } from '../../../../diagram/canvas/canvasSizes.ts';
import { layoutCanvas, type PlacedBox } from '../../../../diagram/canvas/layoutCanvas.ts';
import { moveRoots, toPositions } from '../../../../diagram/canvas/moveRoots.ts';
import { engine } from '../../../../engine/editorEngine.ts';
import type { Point } from './hitBoxes.ts';

/** Where a drop happens. */
export interface DropPlace {
  /** The layout before the drop. */
  readonly boxes: readonly PlacedBox[];
  /** The top left corner for a box that the drop brings to the top level; undefined for a drop into a container. */
  readonly cornerOf: ((box: PlacedBox) => Point) | undefined;
}

/** The corner at which a new box has the middle of its title under the pointer. */
export function centeredAt({ x, y }: Point): (box: PlacedBox) => Point {
  return ({ width, height }) => ({ x: x - width / 2, y: y - Math.min(height, CANVAS_SIZES.header) / 2 });
}

/** Adds to a drop that the boxes it brings to the top level stay where they are dropped, and that the others do not move. */
export function placeOnCanvas(verdict: Verdict, { boxes, cornerOf }: DropPlace): Verdict {
  if (!verdict.ok) return verdict;
  return allow(verdict.label, (design, newId) => {
    const next = verdict.edit(design, newId);
    if (next === design) return design;
    const tree = engine.canvas(next);
    const before = moveRoots(boxes, new Map());
    const dropped = cornerOf ? droppedRoots(design, next, before) : [];
    const staying = new Map([...before].filter(([id]) => tree.node(id) && tree.containerOf(id) === undefined));
    if (!cornerOf || dropped.length === 0) {
      // A box that has entered a container gives up its position.
      const isPruned = design.view.positions !== undefined && staying.size < before.size;
      return isPruned ? patchView(next, { positions: toPositions(staying) }) : next;
    }
    const laidOut = layoutCanvas({ ...tree, positions: new Map(Object.entries(toPositions(staying))) }).boxes;
    // What only came along, such as the networks of a new cluster, follows the others until the next move.
    const placed = laidOut.filter(({ id }) => staying.has(id) || dropped.includes(id));
    const moves = new Map(placed.flatMap((box) => (dropped.includes(box.id) ? [[box.id, cornerOf(box)]] : [])));
    return patchView(next, { positions: toPositions(moveRoots(placed, moves)) });
  });
}

/** The new top-level boxes that the user dropped. Chips count only if the drop added no other box. */
function droppedRoots(design: Design, next: Design, before: ReadonlyMap<ElementId, unknown>): readonly ElementId[] {
  const tree = engine.canvas(next);
  const roots = tree.roots.filter(({ id }) => !before.has(id));
  const bodies = roots.filter(({ form }) => form !== 'chip');
  const hasNested = Object.keys(next.elements).some(
    (id) => !Object.hasOwn(design.elements, id) && tree.containerOf(id) !== undefined,
  );
  return (bodies.length > 0 || hasNested ? bodies : roots).map(({ id }) => id);
}
