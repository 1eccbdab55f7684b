import { select, useEditor } from '../../state/store.ts';
import type { LinkEdgeType } from './canvasNodes.ts';

/**
 * A click on the line of a part selects the whole, as in the figure: the resource instead of the replica, which React Flow
 * has just selected.
 */
export function selectParent(edge: LinkEdgeType, adds: boolean): void {
  const { elementId, whole } = edge.data?.link ?? {};
  if (!whole) return;
  if (!adds) {
    select([whole.elementId]);
    return;
  }
  const others = useEditor.getState().selection.filter((id) => id !== elementId && id !== whole.elementId);
  select(edge.selected === true ? others : [...others, whole.elementId]);
}
