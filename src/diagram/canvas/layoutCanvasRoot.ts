import type { ElementId } from '../../core/model/element.ts';
import type { CanvasNode, CanvasTree } from './arrangeCanvas.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';

const { leafWidth, chipHeight, gap, groupGap, rootGap } = CANVAS_SIZES;

/** What is seen of the canvas at its full size on a screen of ordinary size. */
const PANE = { width: 580, height: 740 };
/** Columns may grow by such steps, so that one box more seldom breaks all of them anew. */
const STEP = 1.2;
/** A taller step has to make the whole picture this much larger. */
const WORTH = 1.05;
const FEWEST_CHIPS = 3;

/** A top-level box with its size. */
export interface Sized {
  readonly node: CanvasNode;
  readonly width: number;
  readonly height: number;
}

/** A top-level box with its top left corner. */
export interface Placed<T> {
  readonly sized: T;
  readonly x: number;
  readonly y: number;
}

interface Columns<T> {
  readonly placed: readonly Placed<T>[];
  readonly width: number;
  readonly height: number;
}

/**
 * Columns side by side, as high as makes the whole picture largest on the screen, and the chips in rows below. Lines run
 * from column to column: what is tied by one does not stand above the other.
 */
export function layoutRoot<T extends Sized>(sized: readonly T[], tree: CanvasTree): readonly Placed<T>[] {
  const areTied = tiesOf(tree);
  const bodies = sized.filter(({ node }) => node.form !== 'chip');
  const total = bodies.reduce((sum, { height }) => sum + height + groupGap, 0);
  let best = breakColumns(bodies, PANE.height, areTied);
  for (let limit = PANE.height; limit < total;) {
    limit *= STEP;
    const taller = breakColumns(bodies, limit, areTied);
    if (scaleOf(taller) > scaleOf(best) * WORTH) best = taller;
  }
  return [...best.placed, ...layChips(sized, best)];
}

function breakColumns<T extends Sized>(
  sized: readonly T[],
  limit: number,
  areTied: (a: ElementId, b: ElementId) => boolean,
): Columns<T> {
  const placed: Placed<T>[] = [];
  let column: T[] = [];
  let [x, y, width, height] = [0, 0, 0, 0];
  for (const entry of sized) {
    const { node } = entry;
    const isApart = column.some(({ node: above }) => above.box.tier !== node.box.tier || areTied(above.id, node.id));
    if (column.length > 0 && (isApart || y + entry.height > limit)) {
      [x, y] = [width + rootGap, 0];
      column = [];
    }
    placed.push({ sized: entry, x, y });
    column.push(entry);
    width = Math.max(width, x + entry.width);
    height = Math.max(height, y + entry.height);
    y += entry.height + groupGap;
  }
  return { placed, width, height };
}

/** How large the picture is when all of it is in sight. */
function scaleOf({ width, height }: Columns<unknown>): number {
  return Math.min(1, PANE.width / width, PANE.height / height);
}

function layChips<T extends Sized>(sized: readonly T[], above: Columns<T>): readonly Placed<T>[] {
  const top = above.height === 0 ? 0 : above.height + rootGap / 2;
  const perRow = Math.max(FEWEST_CHIPS, Math.floor((above.width + gap) / (leafWidth + gap)));
  return sized
    .filter(({ node }) => node.form === 'chip')
    .map((entry, at) => ({
      sized: entry,
      x: (at % perRow) * (leafWidth + gap),
      y: top + Math.floor(at / perRow) * (chipHeight + gap),
    }));
}

/** Whether a line runs between two boxes of the root, or between what is in them. */
function tiesOf(tree: CanvasTree): (a: ElementId, b: ElementId) => boolean {
  const rootOf = (id: ElementId): ElementId => {
    const around = tree.containerOf(id);
    return around === undefined ? id : rootOf(around);
  };
  const ties = new Set(
    tree.links.flatMap(({ fromId, toId }) => {
      const [from, to] = [rootOf(fromId), rootOf(toId)];
      return [`${from} ${to}`, `${to} ${from}`];
    }),
  );
  return (a, b) => ties.has(`${a} ${b}`);
}
