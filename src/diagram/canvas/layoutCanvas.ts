import type { ElementId } from '../../core/model/element.ts';
import type { CanvasNode, CanvasTree } from './arrangeCanvas.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';
import { chooseLanes, type PlacedLink } from './chooseLanes.ts';
import { chooseRows, type Rows } from './chooseRows.ts';
import { placeRoots } from './placeRoots.ts';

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

/** Positions of everything on the canvas. */
export interface CanvasLayout {
  /** Parents before their children. */
  readonly boxes: readonly PlacedBox[];
  readonly links: readonly PlacedLink[];
}

const { leafWidth, leafHeight, chipHeight, header, pad, gap, groupGap, laneWidth, pillRoom, underpassHeight } =
  CANVAS_SIZES;
const EMPTY_BODY = 56;

interface Sized {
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

/**
 * Lays out the canvas: top-level boxes at their stored positions or else in columns, and a container as one column or one row
 * of members, with its chips at the foot.
 */
export function layoutCanvas(tree: CanvasTree): CanvasLayout {
  const rows = chooseRows(tree);
  const links = chooseLanes(tree, rows);
  const sized = tree.roots.map((node) => size(node, links, rows));
  const boxes: PlacedBox[] = [];
  for (const { sized: root, x, y } of placeRoots(sized, tree))
    emit(root, { x, y, left: x, top: y, width: root.width }, boxes);
  const byId = new Map(boxes.map((box) => [box.id, box]));
  return { boxes, links: links.map((link) => measuredInRow(link, byId, rows)) };
}

function size(node: CanvasNode, links: readonly PlacedLink[], rows: Rows): Sized {
  if (node.form !== 'container') {
    return { node, width: leafWidth, height: node.form === 'chip' ? chipHeight : leafHeight, beside: 0, inner: [] };
  }
  const children = node.children.map((child) => size(child, links, rows));
  const own = links.filter((link) => link.columnId === node.id);
  return rows.has(node.id) ? sizeRow(node, children, own) : sizeColumn(node, children, own);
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

/** Adds the distances that are known only once a row is laid out. */
function measuredInRow(link: PlacedLink, boxes: ReadonlyMap<ElementId, PlacedBox>, rows: Rows): PlacedLink {
  if (link.gutter === undefined) return link;
  const [from, to, member] = [link.fromId, link.toId, rows.get(link.columnId ?? '')?.[0] ?? ''].map((id) =>
    boxes.get(id),
  );
  if (!from || !to || !member) return link;
  if (link.isUnderpass !== true) return { ...link, indent: from.left - to.left };
  return { ...link, drop: member.top + member.height + underpassHeight * (link.lane + 0.75) - from.top };
}

/** Puts a box and what is in it into their places; a column is as wide as its container leaves it. */
function emit(sized: Sized, at: Pick<PlacedBox, 'x' | 'y' | 'left' | 'top' | 'width'>, boxes: PlacedBox[]): void {
  const { node, height, beside } = sized;
  boxes.push({ id: node.id, parentId: node.parentId, form: node.form, ...at, height });
  for (const { sized: child, x, y } of sized.inner) {
    const width = beside === undefined ? child.width : at.width - beside;
    emit(child, { x, y, left: at.left + x, top: at.top + y, width }, boxes);
  }
}
