import type { ElementId } from '../../core/model/element.ts';
import type { CanvasLink, CanvasTree } from './arrangeCanvas.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';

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
}

/** Decides which lines run beside a column: those whose ends stand one above the other. */
export function chooseLanes(tree: CanvasTree): PlacedLink[] {
  const used = new Map<string, number>();
  const links = tree.links.map((link) => ({ link, column: columnOf(tree, link) }));
  const withPills = new Set(links.flatMap(({ link, column }) => (link.whole?.pill === undefined ? [] : column?.id)));
  return links.map(({ link, column }) => {
    if (column === undefined) return { ...link, columnId: undefined, lane: 0, standOff: 0, pillOff: 0 };
    const side: PlacedLink['side'] = link.meaning === 'use' && column.depth === 0 ? 'left' : 'right';
    const key = `${column.id} ${side}`;
    const lane = used.get(key) ?? 0;
    used.set(key, lane + 1);
    const placed = { ...link, columnId: column.id, side, lane };
    if (side === 'left') return { ...placed, standOff: pad / 2 + Math.min(lane, 2) * 3, pillOff: 0 };
    const border = pad * column.depth;
    const first = border + (withPills.has(column.id) ? pillRoom : laneWidth);
    return { ...placed, standOff: first + Math.min(lane, 20) * laneWidth, pillOff: border + pillRoom / 2 };
  });
}

/** The container in which both ends lie, and how many containers the ends are deeper than its children. */
function columnOf(tree: CanvasTree, link: CanvasLink): { id: ElementId; depth: number } | undefined {
  const around = (id: ElementId): ElementId[] => {
    const ids: ElementId[] = [];
    for (let at = tree.containerOf(id); at !== undefined; at = tree.containerOf(at)) ids.push(at);
    return ids;
  };
  const from = around(link.fromId);
  const to = around(link.toId);
  const id = from.find((candidate) => to.includes(candidate));
  return id === undefined ? undefined : { id, depth: Math.max(from.indexOf(id), to.indexOf(id)) };
}
