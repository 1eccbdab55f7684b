import type { ElementId } from '#core/model/element.ts';
import { startRenaming } from '../state/elementUi.ts';
import { selectedLine } from '../state/selectedLine.ts';
import { selectedElement } from '../state/selection.ts';
import { currentDesign, useEditor } from '../state/store.ts';
import type { KeyPress } from '../ui/formatShortcut.ts';
import { areSingleKeysEnabled } from '../ui/singleKeys.ts';
import { boxElement } from './focusBox.ts';
import { editLineText } from './lineCommands.ts';

/** Opens the text box of what is selected in the diagram. `typed` replaces its text. False if nothing is selected. */
export function editSelectedText(typed?: string, pointedAt?: EventTarget | null): boolean {
  const [id, line] = [selectedElement(), selectedLine()];
  if (line) editLineText(line, typed);
  else if (id !== undefined) editElementText(id, typed, pointedAt);
  return (line ?? id) !== undefined;
}

/** A letter or digit starts a new text for the one selected thing, and so does the slash of a path. True if the key did. */
export function typeOverSelection({ key, shiftKey, ctrlKey, metaKey, altKey }: KeyPress): boolean {
  const { selection } = useEditor.getState();
  if (ctrlKey || metaKey || altKey || !areSingleKeysEnabled() || (selection.length !== 1 && !selectedLine()))
    return false;
  const isPath = key === '/' && currentDesign().elements[selection[0] ?? '']?.name.startsWith('/');
  return (/^\p{L}$/u.test(key) || (/^\d$/.test(key) && !shiftKey) || isPath === true) && editSelectedText(key);
}

/** Edits the text under the pointer, or else the title. */
export function editElementText(id: ElementId, typed?: string, pointedAt?: EventTarget | null): void {
  const text = (pointedAt instanceof Element && pointedAt.closest('text')) || boxElement(id)?.querySelector('text');
  startRenaming(id, 'diagram', { typed, shown: text?.textContent ?? undefined });
}
