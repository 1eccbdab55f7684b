import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { selectedLine } from '../state/selectedLine.ts';
import { selectedForRemoval } from '../state/selection.ts';
import { applyVerdict, currentDesign, useEditor } from '../state/store.ts';
import { rememberCut } from './lastCut.ts';
import { deleteLine } from './lineCommands.ts';

/** Deletes the selected elements and what depends on them. */
export function deleteSelected(): void {
  remove('Delete', useEditor.getState().selection);
}

export function deleteByKey(): void {
  const line = selectedLine();
  if (line && useEditor.getState().selection.length === 0) deleteLine(line);
  else remove('Delete', selectedForRemoval());
}

/** Deletes the selected elements for a cut. `text` is what was copied to the clipboard. */
export function cutSelected(text: string): void {
  const before = currentDesign();
  remove('Cut', useEditor.getState().selection);
  rememberCut(text, { before, after: currentDesign() });
}

function remove(word: 'Delete' | 'Cut', ids: readonly ElementId[]): void {
  if (ids.length === 0) return;
  applyVerdict(engine.removeVerdict(currentDesign(), ids, word));
}
