import type { ElementId } from '../../core/model/element.ts';
import type { CanvasNode, CanvasTree } from './arrangeCanvas.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';
import { chooseLanes, type PlacedLink } from './chooseLanes.ts';
import { layoutRoot } from './layoutCanvasRoot.ts';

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

/** Positions of everything on the canvas, all of them derived. */
export interface CanvasLayout {
  /** Parents before their children. */
  readonly boxes: readonly PlacedBox[];
  readonly links: readonly PlacedLink[];
}

const { leafWidth, leafHeight, chipHeight, header, pad, gap, groupGap, laneWidth, pillRoom } = CANVAS_SIZES;
const EMPTY_BODY = 56;

interface Sized {
  readonly node: CanvasNode;
  readonly width: number;
  readonly height: number;
  /** What of the width is not the column's: its borders, and the lines beside it. */
  readonly beside: number;
  readonly inner: readonly { readonly sized: Sized; readonly x: number; readonly y: number }[];
}

/** Lays the canvas: the root as columns side by side, a container as one column, both with their chips at the foot. */
export function layoutCanvas(tree: CanvasTree): CanvasLayout {
  const links = chooseLanes(tree);
  const sized = tree.roots.map((node) => size(node, links));
  const boxes: PlacedBox[] = [];
  for (const { sized: root, x, y } of layoutRoot(sized, tree))
    emit(root, { x, y, left: x, top: y, width: root.width }, boxes);
  return { boxes, links };
}

function size(node: CanvasNode, links: readonly PlacedLink[]): Sized {
  if (node.form !== 'container') {
    return { node, width: leafWidth, height: node.form === 'chip' ? chipHeight : leafHeight, beside: 0, inner: [] };
  }
  const bodies = node.children.filter((child) => child.form !== 'chip').map((child) => size(child, links));
  const chips = node.children.filter((child) => child.form === 'chip').map((child) => size(child, links));
  const inner: Sized['inner'][number][] = [];
  let y = header;
  let previous: Sized | undefined;
  for (const sized of [...bodies, ...chips]) {
    if (previous) y += previous.node.form === 'container' || sized.node.form === 'container' ? groupGap : gap;
    inner.push({ sized, x: pad, y });
    y += sized.height;
    previous = sized;
  }
  const beside = 2 * pad + laneRoom(node, links);
  return {
    node,
    inner,
    beside,
    width: Math.max(leafWidth, ...inner.map(({ sized }) => sized.width)) + beside,
    height: (previous ? y : header + EMPTY_BODY) + pad,
  };
}

/** Lines beside the column of this very container need room at its right. */
function laneRoom(node: CanvasNode, links: readonly PlacedLink[]): number {
  const own = links.filter((link) => link.side === 'right' && link.columnId === node.id);
  if (own.length === 0) return 0;
  const pill = own.some((link) => link.whole?.pill !== undefined) ? pillRoom : laneWidth;
  return pill + laneWidth * Math.max(...own.map((link) => link.lane));
}

/** Puts a box and what is in it into their places; a column is as wide as its container leaves it. */
function emit(sized: Sized, at: Pick<PlacedBox, 'x' | 'y' | 'left' | 'top' | 'width'>, boxes: PlacedBox[]): void {
  const { node, height } = sized;
  boxes.push({ id: node.id, parentId: node.parentId, form: node.form, ...at, height });
  const width = at.width - sized.beside;
  for (const { sized: child, x, y } of sized.inner) {
    emit(child, { x, y, left: at.left + x, top: at.top + y, width }, boxes);
  }
}
