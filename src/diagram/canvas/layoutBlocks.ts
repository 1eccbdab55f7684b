import { memoize, once } from '../../core/lazy.ts';
import type { ElementId } from '../../core/model/element.ts';
import { groupBy } from '../../core/model/groupBy.ts';
import type { CanvasNode, CanvasTree } from './canvasTree.ts';
import { chooseLanes, type PlacedLink } from './chooseLanes.ts';
import { layoutSection, type SizedTop } from './layoutSection.ts';
import { childSlots, placeBox, placeBoxes, type PlacedBox, type Slot } from './placeBoxes.ts';
import { placeRoots } from './placeRoots.ts';
import { sizeBox, type Sized } from './sizeBoxes.ts';

/**
 * The unit in which the canvas is cached and rendered: an outermost box of a section with its contents, or the box of a shared
 * element alone. A block of a section keeps its identity until it changes or moves.
 */
export interface CanvasBlock {
  readonly frame: PlacedBox;
  /** The frame and its contents, parents first. */
  boxes(): readonly PlacedBox[];
  /** The lines inside it. */
  readonly links: readonly PlacedLink[];
}

/** The positions of all blocks. */
export interface BlockLayout {
  /** Containers come before the blocks in them. */
  readonly blocks: readonly CanvasBlock[];
  /** The lines that are not inside a block. */
  readonly links: readonly PlacedLink[];
  /** The block that holds the box of an element. */
  blockOf(id: ElementId | undefined): CanvasBlock | undefined;
}

const lastBlocks = new WeakMap<SizedTop, CanvasBlock>();

/** Places the top-level boxes at their stored positions or in columns. The cost depends only on the number of blocks. */
export const layoutBlocks = memoize((tree: CanvasTree): BlockLayout => {
  const outer = tree.sections.flatMap(({ outerLinks }) => outerLinks);
  const links = chooseLanes(outer, tree.containerOf, new Map());
  const byColumn = groupBy(links, ({ columnId }) => columnId);
  const tops = new Map<ElementId, SizedTop>();
  for (const section of tree.sections) for (const [id, top] of layoutSection(section)) tops.set(id, top);
  const size = (node: CanvasNode): Sized =>
    tops.get(node.id)?.sized ?? sizeBox(node, node.children.map(size), byColumn.get(node.id) ?? [], false);

  const blocks = new Map<ElementId, CanvasBlock>();
  const place = (sized: Sized, slot: Slot): void => {
    const top = tops.get(sized.node.id);
    blocks.set(sized.node.id, top ? sectionBlock(top, slot) : sharedBlock(placeBox(sized, slot)));
    if (!top) for (const [child, at] of childSlots(sized, slot)) place(child, at);
  };
  for (const { sized, x, y } of placeRoots(tree.roots.map(size), tree)) {
    place(sized, { x, y, left: x, top: y, width: sized.width });
  }
  const blockOf: BlockLayout['blockOf'] = (id) =>
    id === undefined ? undefined : (blocks.get(id) ?? blockOf(tree.containerOf(id)));
  return { blocks: [...blocks.values()], links, blockOf };
});

function sharedBlock(frame: PlacedBox): CanvasBlock {
  return { frame, boxes: () => [frame], links: [] };
}

function sectionBlock(top: SizedTop, slot: Slot): CanvasBlock {
  const last = lastBlocks.get(top);
  if (last && isSameSlot(last.frame, slot)) return last;
  const block = { frame: placeBox(top.sized, slot), boxes: once(() => placeBoxes(top.sized, slot)), links: top.links };
  lastBlocks.set(top, block);
  return block;
}

function isSameSlot(a: Slot, b: Slot): boolean {
  return a.x === b.x && a.y === b.y && a.left === b.left && a.top === b.top && a.width === b.width;
}
