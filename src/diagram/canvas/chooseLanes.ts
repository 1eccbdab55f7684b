import type { ElementId } from '../../core/model/element.ts';
import type { CanvasLink, CanvasTree } from './canvasTree.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';
import type { Rows } from './chooseRows.ts';

const { pad, laneWidth, pillRoom } = CANVAS_SIZES;

/** A line of the canvas; lines that would lie upon each other have lanes of their own. */
export interface PlacedLink extends CanvasLink {
  /** The container in which both ends lie. */
  readonly columnId: ElementId | undefined;
  /** Runs beside the column that holds both ends, at its left or right; undefined: straight across. */
  readonly side?: 'left' | 'right';
  /** 0, 1, 2 … counted from the column outwards. */
  readonly lane: number;
  /** How far a line beside a column stands off from it: borders of containers on the way are stepped over. */
  readonly standOff: number;
  /** How far its pill does, which lies on the way to the lane: no other line runs there. */
  readonly pillOff: number;
  /** In a row of members: the gap that the line starts in, counted from 0 at the right of the first member. */
  readonly gutter?: number;
  /** The line skips a member of the row, and passes below it in its lane. */
  readonly isUnderpass?: boolean;
  /** For an underpass: how far it runs below the top of the box at its start. */
  readonly drop?: number;
  /** How far its start is laid out to the right of its end, if the line runs beside a row. */
  readonly indent?: number;
}

/** Decides which lines run beside a column: those whose ends stand one above the other. */
export function chooseLanes(
  lines: readonly CanvasLink[],
  containerOf: CanvasTree['containerOf'],
  rows: Rows,
): PlacedLink[] {
  const used = new Map<string, number>();
  const nextLane = (key: string): number => {
    const lane = used.get(key) ?? 0;
    used.set(key, lane + 1);
    return lane;
  };
  const links = lines.map((link) => ({ link, column: columnOf(link, containerOf) }));
  const withPills = new Set(links.flatMap(({ link, column }) => (link.whole?.pill === undefined ? [] : column?.id)));
  return links.map(({ link, column }) => {
    if (column === undefined) return { ...link, columnId: undefined, lane: 0, standOff: 0, pillOff: 0 };
    const row = rows.get(column.id) ?? [];
    const [from, to] = [row.indexOf(column.fromId), row.indexOf(column.toId)];
    if (from !== -1 || to !== -1) return { ...link, columnId: column.id, ...laneInRow(column, [from, to], nextLane) };
    const side: PlacedLink['side'] = link.meaning === 'use' && column.depth === 0 ? 'left' : 'right';
    const lane = nextLane(`${column.id} ${side}`);
    const placed = { ...link, columnId: column.id, side, lane };
    if (side === 'left') return { ...placed, standOff: pad / 2 + Math.min(lane, 2) * 3, pillOff: 0 };
    const border = pad * column.depth;
    const first = border + (withPills.has(column.id) ? pillRoom : laneWidth);
    return { ...placed, standOff: first + Math.min(lane, 20) * laneWidth, pillOff: border + pillRoom / 2 };
  });
}

/**
 * The lane of a line between the members at these indexes; -1 is a box below the row, such as a Gluster volume. Neighbors are
 * joined directly.
 */
function laneInRow(
  { id, depth }: Column,
  [from, to]: readonly [number, number],
  nextLane: (key: string) => number,
): Omit<PlacedLink, keyof CanvasLink | 'columnId'> {
  const border = pad * depth;
  if (from === -1 || to === -1) {
    const gutter = Math.max(from, to);
    const lane = nextLane(`${id} gutter ${gutter}`);
    return { side: 'right', gutter, lane, standOff: border + laneWidth * (Math.min(lane, 20) + 1), pillOff: border };
  }
  const gutter = Math.min(from, to);
  if (Math.abs(from - to) === 1) return { gutter, lane: 0, standOff: 0, pillOff: 0 };
  const lane = nextLane(`${id} underpass`);
  return { gutter, isUnderpass: true, lane, standOff: border + 4 * (Math.min(lane, 3) + 1), pillOff: 0 };
}

/** The container in which both ends of a line lie. */
interface Column {
  readonly id: ElementId;
  /** How many containers the ends are deeper than its children. */
  readonly depth: number;
  /** Its children that are, or contain, the ends. */
  readonly fromId: ElementId;
  readonly toId: ElementId;
}

function columnOf(link: CanvasLink, containerOf: CanvasTree['containerOf']): Column | undefined {
  const around = (id: ElementId): ElementId[] => {
    const ids: ElementId[] = [];
    for (let at = containerOf(id); at !== undefined; at = containerOf(at)) ids.push(at);
    return ids;
  };
  const from = around(link.fromId);
  const to = around(link.toId);
  const id = from.find((candidate) => to.includes(candidate));
  if (id === undefined) return undefined;
  const [fromDepth, toDepth] = [from.indexOf(id), to.indexOf(id)];
  return {
    id,
    depth: Math.max(fromDepth, toDepth),
    fromId: from[fromDepth - 1] ?? link.fromId,
    toId: to[toDepth - 1] ?? link.toId,
  };
}
