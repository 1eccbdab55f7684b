import type { ElementId } from '../../core/model/element.ts';
import type { CanvasNode, CanvasTree } from './canvasTree.ts';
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

/** For each box, the index of the last box before it that a line ties it to, or -1. */
type Ties = readonly number[];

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
  const bodies = sized.filter(({ node }) => node.form !== 'chip');
  const ties = tiesOf(bodies, tree);
  const total = bodies.reduce((sum, { height }) => sum + height + groupGap, 0);
  let best = breakColumns(bodies, PANE.height, ties);
  for (let limit = PANE.height; limit < total;) {
    limit *= STEP;
    const taller = breakColumns(bodies, limit, ties);
    if (scaleOf(taller) > scaleOf(best) * WORTH) best = taller;
  }
  return [...best.placed, ...layChips(sized, best)];
}

function breakColumns<T extends Sized>(sized: readonly T[], limit: number, ties: Ties): Columns<T> {
  const placed: Placed<T>[] = [];
  // The index of the first box in the current column.
  let first = 0;
  let [x, y, width, height] = [0, 0, 0, 0];
  for (const entry of sized) {
    const at = placed.length;
    const isApart = (ties[at] ?? -1) >= first || sized[first]?.node.box.tier !== entry.node.box.tier;
    if (at > first && (isApart || y + entry.height > limit)) {
      x = width + rootGap;
      y = 0;
      first = at;
    }
    placed.push({ sized: entry, x, y });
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

function tiesOf(bodies: readonly Sized[], tree: CanvasTree): Ties {
  const places = new Map(bodies.map(({ node }, at) => [node.id, at]));
  const placeOf = (id: ElementId): number | undefined => {
    const around = tree.containerOf(id);
    return around === undefined ? places.get(id) : placeOf(around);
  };
  const ties = bodies.map(() => -1);
  for (const { fromId, toId } of tree.sections.flatMap(({ outerLinks }) => outerLinks)) {
    const [from, to] = [placeOf(fromId), placeOf(toId)];
    if (from === undefined || to === undefined || from === to) continue;
    const later = Math.max(from, to);
    ties[later] = Math.max(ties[later] ?? -1, Math.min(from, to));
  }
  return ties;
}
