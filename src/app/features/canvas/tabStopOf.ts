import type { ElementId } from '../../../core/model/element.ts';
import type { CanvasTree } from '../../../diagram/canvas/canvasTree.ts';
import { layoutBlocks } from '../../../diagram/canvas/layoutBlocks.ts';

/** The one box that Tab reaches: the selected one, or else the first. The arrow keys lead to the others. */
export function tabStopOf(tree: CanvasTree, selection: readonly ElementId[]): ElementId | undefined {
  return selection.find((id) => tree.node(id)) ?? layoutBlocks(tree).blocks[0]?.frame.id;
}
