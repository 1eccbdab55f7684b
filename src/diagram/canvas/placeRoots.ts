import type { CanvasTree } from './canvasTree.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';
import { nearestFreePlace, type Rectangle } from './freeSpace.ts';
import { layoutRoot, type Placed, type Sized } from './layoutCanvasRoot.ts';

const { rootGap } = CANVAS_SIZES;

/**
 * Places the top-level boxes without overlaps. A box with a stored position is displaced only as far as a neighbor has grown
 * into it. Boxes without one go to the right of the others, and chips without one below them.
 */
export function placeRoots<T extends Sized>(roots: readonly T[], tree: CanvasTree): readonly Placed<T>[] {
  const stored = roots.flatMap((sized): Placed<T>[] => {
    const position = tree.positions.get(sized.node.id);
    return position ? [{ sized, ...position }] : [];
  });
  if (stored.length === 0) return layoutRoot(roots, tree);

  const taken = new Map<T, Rectangle>();
  const occupied: Rectangle[] = [];
  const place = ({ sized, x, y }: Placed<T>): void => {
    const wanted = { left: x, top: y, width: sized.width, height: sized.height };
    const free = nearestFreePlace(wanted, occupied, isChip(sized) ? ['down'] : ['down', 'right', 'left']);
    occupied.push(free);
    taken.set(sized, free);
  };
  const placeAt = (boxes: readonly T[], left: number, top: number): void => {
    for (const { sized, x, y } of layoutRoot(boxes, tree)) place({ sized, x: left + x, y: top + y });
  };
  const edge = (choose: typeof Math.min, of: (box: Rectangle) => number): number => choose(...occupied.map(of));

  // Chips never grow, so they are the ones that yield.
  stored.toSorted((a, b) => Number(isChip(a.sized)) - Number(isChip(b.sized)) || a.y - b.y || a.x - b.x).forEach(place);
  const rest = roots.filter((sized) => !taken.has(sized));
  placeAt(
    rest.filter((sized) => !isChip(sized)),
    edge(Math.max, (box) => box.left + box.width) + rootGap,
    edge(Math.min, (box) => box.top),
  );
  placeAt(
    rest.filter(isChip),
    edge(Math.min, (box) => box.left),
    edge(Math.max, (box) => box.top + box.height) + rootGap / 2,
  );
  return roots.flatMap((sized) => {
    const box = taken.get(sized);
    return box ? [{ sized, x: box.left, y: box.top }] : [];
  });
}

function isChip({ node }: Sized): boolean {
  return node.form === 'chip';
}
