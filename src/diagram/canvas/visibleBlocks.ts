import type { ElementId } from '../../core/model/element.ts';
import type { Rectangle } from './freeSpace.ts';
import type { BlockLayout, CanvasBlock } from './layoutBlocks.ts';

/**
 * The part of a layout that is needed to show an area and the boxes of the `pinned` elements. It includes both ends of each line
 * that may cross the area, and the containers around all these blocks.
 */
export function visibleBlocks(
  { blocks, links, blockOf }: BlockLayout,
  area: Rectangle,
  pinned: Iterable<ElementId | undefined>,
): Pick<BlockLayout, 'blocks' | 'links'> {
  const shown = new Set<CanvasBlock | undefined>();
  const show = (block: CanvasBlock | undefined): void => {
    for (let at = block; at && !shown.has(at); at = blockOf(at.frame.parentId)) shown.add(at);
  };
  for (const block of blocks) if (intersects(area, block.frame, block.frame)) show(block);
  for (const id of pinned) show(blockOf(id));
  const ends = links.map(({ fromId, toId }) => [blockOf(fromId), blockOf(toId)] as const);
  for (const [from, to] of ends) {
    if (!from || !to || !intersects(area, from.frame, to.frame)) continue;
    show(from);
    show(to);
  }
  return {
    blocks: blocks.filter((block) => shown.has(block)),
    links: links.filter((_, at) => ends[at]?.every((end) => shown.has(end))),
  };
}

/** Whether the area overlaps the rectangle around `a` and `b`. */
function intersects(area: Rectangle, a: Rectangle, b: Rectangle): boolean {
  return (
    Math.min(a.left, b.left) <= area.left + area.width &&
    Math.max(a.left + a.width, b.left + b.width) >= area.left &&
    Math.min(a.top, b.top) <= area.top + area.height &&
    Math.max(a.top + a.height, b.top + b.height) >= area.top
  );
}
