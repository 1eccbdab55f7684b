import type { ElementId } from '../../core/model/element.ts';
import { boxOf } from '../state/boxOf.ts';
import { showNarrowTab } from '../state/shellState.ts';
import { currentDesign, notify, select, useEditor } from '../state/store.ts';
import { canvasTestId, outlineTestId } from '../ui/testIds.ts';
import { isWide } from '../ui/useWide.ts';

/** The canvas is loaded late, and drawn some frames after its tab is opened. */
const MAX_FRAMES = 60;

/** Selects an element and moves the focus to its box on the canvas, or to its row in the outline if it has none. */
export function jumpToElement(id: ElementId): void {
  const design = currentDesign();
  if (!design.elements[id]) {
    notify('The element is no longer in the design.', 'bad');
    return;
  }
  select([id]);
  if (useEditor.getState().readOnly === 'viewer') return;
  if (!isWide()) showNarrowTab('build');
  const box = boxOf(design, id);
  const mark = box === undefined ? outlineTestId(id) : canvasTestId(box);
  focusWhenDrawn(mark, outlineTestId(id), MAX_FRAMES);
}

function focusWhenDrawn(mark: string, otherwise: string, frames: number): void {
  requestAnimationFrame(() => {
    const wanted = find(mark) ?? (frames === 0 ? find(otherwise) : null);
    if (wanted) wanted.focus({ preventScroll: true });
    else if (frames > 0) focusWhenDrawn(mark, otherwise, frames - 1);
  });
}

function find(mark: string): HTMLElement | null {
  return document.querySelector<HTMLElement>(`[data-test="${mark}"]`);
}
