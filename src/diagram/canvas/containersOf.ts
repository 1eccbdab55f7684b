import type { DesignIndex } from '../../core/model/designIndex.ts';
import type { ElementId } from '../../core/model/element.ts';
import type { CanvasTree } from './canvasTree.ts';

/** The element and all that it stands in, on the canvas or else in the design, innermost first. Loops end where they began. */
export function containersOf(index: DesignIndex, tree: CanvasTree, id: ElementId): readonly ElementId[] {
  const ids: ElementId[] = [];
  for (let at: ElementId | undefined = id; at !== undefined && !ids.includes(at);) {
    ids.push(at);
    const element = index.get(at);
    at = tree.containerOf(at) ?? (element && index.parentOf(element)?.id);
  }
  return ids;
}
