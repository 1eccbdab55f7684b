import type { KeyboardEvent } from 'react';
import { engine } from '../../../engine/editorEngine.ts';
import { runElementKey } from '../../commands/elementKeys.ts';
import { focusAfterDelete } from '../../commands/focusAfterDelete.ts';
import { focusBox } from '../../commands/focusBox.ts';
import { navigateCanvas } from '../../commands/navigateCanvas.ts';
import { selectedElements } from '../../state/selection.ts';
import { select, useEditor } from '../../state/store.ts';
import { finishLink, linkSource } from './gestures/linking.ts';

/** Keys on the canvas: arrows walk, the rest is shared with the outline. While a link is armed, Enter ends it. */
export function handleCanvasKey(event: KeyboardEvent<HTMLElement>): void {
  const id = event.target instanceof HTMLElement ? event.target.dataset['element'] : undefined;
  if (id === undefined) return;
  if (event.key === 'Enter' && linkSource() !== undefined) {
    finishLink([id]);
    event.preventDefault();
    return;
  }
  const tree = engine.canvas(useEditor.getState().history.present);
  // The pill on a line is a real button, and Enter is its own.
  if (event.key === 'Enter' && event.target instanceof HTMLButtonElement) return;
  if (runElementKey(event)) {
    event.preventDefault();
    if (event.altKey) focusBox(id);
    focusAfterDelete(tree, id);
    return;
  }
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  walk(event, id);
}

/** Where Space went down: held, it lends the hand, so that a box is selected when it is let go. */
let spaceBegan: EventTarget | undefined;

/** Space takes a box into what is selected, or out of it. */
export function handleCanvasKeyUp(event: KeyboardEvent<HTMLElement>): void {
  const isSame = event.target === spaceBegan;
  if (event.key !== ' ') return;
  spaceBegan = undefined;
  const id = event.target instanceof HTMLElement ? event.target.dataset['element'] : undefined;
  if (!isSame || id === undefined) return;
  const { selection } = useEditor.getState();
  select(selection.includes(id) ? selection.filter((other) => other !== id) : [...selection, id]);
}

function walk(event: KeyboardEvent<HTMLElement>, id: string): void {
  if (event.key === ' ') {
    spaceBegan = event.target;
    event.preventDefault();
    return;
  }
  const next = navigateCanvas(engine.canvas(useEditor.getState().history.present), id, event.key);
  if (next === undefined) return;
  event.preventDefault();
  select(event.shiftKey ? [...new Set([next, ...selectedElements()])] : [next]);
  focusBox(next);
}
