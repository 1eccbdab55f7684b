import { memoize } from '../../core/lazy.ts';
import type { CanvasTree } from './canvasTree.ts';
import type { PlacedLink } from './chooseLanes.ts';
import { layoutBlocks } from './layoutBlocks.ts';
import type { PlacedBox } from './placeBoxes.ts';

export type { PlacedBox };

/** Positions of everything on the canvas. */
export interface CanvasLayout {
  /** Parents before their children. */
  readonly boxes: readonly PlacedBox[];
  readonly links: readonly PlacedLink[];
}

/** Every box and line of the canvas. This is linear in the size of the design; rendering uses `layoutBlocks` instead. */
export const layoutCanvas = memoize((tree: CanvasTree): CanvasLayout => {
  const { blocks, links } = layoutBlocks(tree);
  return {
    boxes: blocks.flatMap((block) => block.boxes()),
    links: [...blocks.flatMap((block) => block.links), ...links],
  };
});
