import type { ElementId } from '../../../core/model/element.ts';
import { layoutBlocks, type BlockLayout } from '../../../diagram/canvas/layoutBlocks.ts';
import { layoutCanvas, type PlacedBox } from '../../../diagram/canvas/layoutCanvas.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { currentDesign } from '../../state/store.ts';

/** The blocks of the current design. Event handlers read the layout here, so that they stay the same across edits. */
export function currentLayout(): BlockLayout {
  return layoutBlocks(engine.canvas(currentDesign()));
}

/** All boxes of the current design, including those that are not rendered. */
export function currentBoxes(): readonly PlacedBox[] {
  return layoutCanvas(engine.canvas(currentDesign())).boxes;
}

/** The box of an element in the current design, if it has one. */
export function currentBox(id: ElementId): PlacedBox | undefined {
  return currentLayout()
    .blockOf(id)
    ?.boxes()
    .find((box) => box.id === id);
}
