import type { CanvasNode } from './canvasTree.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';
import type { PlacedLink } from './chooseLanes.ts';

const { leafWidth, leafHeight, chipHeight, header, pad, gap, groupGap, laneWidth, pillRoom, underpassHeight } =
  CANVAS_SIZES;
const EMPTY_BODY = 56;

/** A box with its size, and the positions of its children. */
export interface Sized {
  readonly node: CanvasNode;
  readonly width: number;
  readonly height: number;
  /** What of the width is not the column's: its borders, and the lines beside it. Undefined for a row, which is not stretched. */
  readonly beside: number | undefined;
  readonly inner: readonly Inner[];
}

interface Inner {
  readonly sized: Sized;
  readonly x: number;
  readonly y: number;
}

/** Sizes a box around its children: as one column, or as one row of members. `links` are the lines that run in it. */
export function sizeBox(
  node: CanvasNode,
  children: readonly Sized[],
  links: readonly PlacedLink[],
  isRow: boolean,
): Sized {
  if (node.form !== 'container') {
    return { node, width: leafWidth, height: node.form === 'chip' ? chipHeight : leafHeight, beside: 0, inner: [] };
  }
  return isRow ? sizeRow(node, children, links) : sizeColumn(node, children, links);
}

function sizeColumn(node: CanvasNode, children: readonly Sized[], links: readonly PlacedLink[]): Sized {
  const inner: Inner[] = [];
  let y = header;
  let previous: Sized | undefined;
  for (const sized of children) {
    if (previous) y += previous.node.form === 'container' || sized.node.form === 'container' ? groupGap : gap;
    inner.push({ sized, x: pad, y });
    y += sized.height;
    previous = sized;
  }
  const beside = 2 * pad + laneRoom(links);
  return {
    node,
    inner,
    beside,
    width: Math.max(leafWidth, ...inner.map(({ sized }) => sized.width)) + beside,
    height: (previous ? y : header + EMPTY_BODY) + pad,
  };
}

/** Members of equal height side by side. Other boxes go below the first member, and chips below all of them. */
function sizeRow(node: CanvasNode, children: readonly Sized[], links: readonly PlacedLink[]): Sized {
  const ofForm = (form: CanvasNode['form']): Sized[] => children.filter((child) => child.node.form === form);
  const members = ofForm('container');
  const height = Math.max(...members.map((member) => member.height));
  let x = pad;
  const row = members.map((member, at): Inner => {
    const placed = { sized: { ...member, height }, x, y: header };
    const room = gutterRoom(links.filter(({ gutter }) => gutter === at));
    x += member.width + (at === members.length - 1 ? room : Math.max(groupGap, room + laneWidth));
    return placed;
  });
  const top = header + height + groupGap + underpassHeight * links.filter((link) => link.isUnderpass).length;
  const inGrid = (boxes: readonly Sized[], columns: readonly Inner[], y: number): Inner[] =>
    boxes.map((sized, at) => {
      const column = columns[at % columns.length];
      return {
        sized: { ...sized, width: column?.sized.width ?? sized.width },
        x: column?.x ?? pad,
        y: y + Math.floor(at / columns.length) * (sized.height + gap),
      };
    });
  const leaves = inGrid(ofForm('leaf'), row.slice(0, 1), top);
  const chips = inGrid(ofForm('chip'), row, top + leaves.length * (leafHeight + gap));
  const inner = [...row, ...leaves, ...chips];
  const bottom = Math.max(top - groupGap, ...inner.map(({ sized, y }) => y + sized.height));
  return { node, inner, beside: undefined, width: x + pad, height: bottom + pad };
}

/** Lines beside the column of a container need room at its right. */
function laneRoom(links: readonly PlacedLink[]): number {
  const own = links.filter((link) => link.side === 'right');
  if (own.length === 0) return 0;
  const pill = own.some((link) => link.whole?.pill !== undefined) ? pillRoom : laneWidth;
  return pill + laneWidth * Math.max(...own.map((link) => link.lane));
}

/** The room that lines and their pills need at the right of a member. */
function gutterRoom(links: readonly PlacedLink[]): number {
  const hasPill = links.some((link) => link.whole?.pill !== undefined && link.isUnderpass !== true);
  return Math.max(hasPill ? pillRoom - laneWidth : 0, laneRoom(links));
}
