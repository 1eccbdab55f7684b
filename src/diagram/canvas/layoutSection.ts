import { memoize } from '../../core/lazy.ts';
import type { ElementId } from '../../core/model/element.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import { CANVAS_SIZES } from './canvasSizes.ts';
import type { CanvasNode, CanvasSection } from './canvasTree.ts';
import { chooseLanes, type PlacedLink } from './chooseLanes.ts';
import { chooseRows, type Rows } from './chooseRows.ts';
import { placeBoxes, type PlacedBox } from './placeBoxes.ts';
import { sizeBox, type Sized } from './sizeBoxes.ts';

const { underpassHeight } = CANVAS_SIZES;

/** An outermost box of a section with the lines inside it. Neither depends on where the box is placed. */
export interface SizedTop {
  readonly sized: Sized;
  readonly links: readonly PlacedLink[];
}

/** Lays out the inside of each outermost box of a section. */
export const layoutSection = memoize((section: CanvasSection): ReadonlyMap<ElementId, SizedTop> => {
  const rows = chooseRows(section);
  const lanes = chooseLanes(section.innerLinks, (id) => section.nodes.get(id)?.parentId, rows);
  const byColumn = groupBy(lanes, ({ columnId }) => columnId);
  const size = (node: CanvasNode): Sized =>
    sizeBox(node, node.children.map(size), byColumn.get(node.id) ?? [], rows.has(node.id));
  return new Map(
    section.tops.map((node) => {
      const sized = size(node);
      const boxes = placeBoxes(sized, { x: 0, y: 0, left: 0, top: 0, width: sized.width });
      const byId = new Map(boxes.map((box) => [box.id, box]));
      const links = boxes.flatMap(({ id }) => byColumn.get(id) ?? []);
      return [node.id, { sized, links: links.map((link) => measuredInRow(link, byId, rows)) }];
    }),
  );
});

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
