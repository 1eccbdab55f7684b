import type { ElementId } from '../../core/model/element.ts';
import type { CanvasTree } from '../../diagram/canvas/canvasTree.ts';
import { engine } from '../../engine/editorEngine.ts';
import { useEditor } from '../state/store.ts';
import { focusBox } from './focusBox.ts';
import { navigateCanvas } from './navigateCanvas.ts';

/** When what had the focus was deleted, the focus goes to the nearest box before it that is left. */
export function focusAfterDelete(before: CanvasTree, id: ElementId): void {
  const design = useEditor.getState().history.present;
  if (design.elements[id]) return;
  const now = engine.canvas(design);
  let at: ElementId | undefined = id;
  while (at !== undefined && !now.node(at)) {
    const up: ElementId | undefined = navigateCanvas(before, at, 'ArrowUp');
    at = up === at ? now.roots[0]?.id : up;
  }
  if (at !== undefined) focusBox(at);
}
