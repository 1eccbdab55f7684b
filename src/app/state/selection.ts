import { useEffect } from 'react';
import type { ElementId } from '#core/model/element.ts';
import { onReset } from '../ui/createStore.ts';
import { isProgrammaticFocus } from '../ui/moveFocus.ts';
import { elementAt } from './selectedLine.ts';
import { shownAs } from './shownDrawing.ts';
import { currentDesign, notify, select, useEditor } from './store.ts';

/** The element that the user has focused since the selection last changed. */
let reachedId: ElementId | undefined;
onReset(() => (reachedId = undefined));

/** Tracks the element that the user focuses by keyboard. Focus moves made by the app are ignored. */
export function useFocusTracking(): void {
  useEffect(() => {
    const note = ({ target }: FocusEvent): void => {
      const id = elementAt(target);
      if (id === undefined || id === reachedId) return;
      reachedId = isProgrammaticFocus() ? undefined : id;
    };
    addEventListener('focusin', note);
    const unsubscribe = useEditor.subscribe((now, before) => {
      if (now.selection === before.selection && now.line === before.line) return;
      // Clearing the selection keeps the focused element as the target, unless an edit cleared it.
      const isLetGo = now.selection.length === 0 && !now.line && now.history === before.history;
      reachedId = isLetGo ? elementAt(document.activeElement) : undefined;
    });
    return () => {
      removeEventListener('focusin', note);
      unsubscribe();
    };
  }, []);
}

/** The elements that a shortcut acts on: normally the selection. If the user has since focused another element, selects and returns that element. */
export function selectedElements(): readonly ElementId[] {
  const { selection } = useEditor.getState();
  const id = elementAt(document.activeElement);
  const design = currentDesign();
  if (id === undefined || id !== reachedId || !design.elements[id] || selection.includes(id)) return selection;
  // The focused box represents a selected element that has no box of its own.
  if (selection.some((selected) => shownAs(selected) === id)) return selection;
  select([id]);
  return [id];
}

/**
 * Like `selectedElements`, for destructive shortcuts. An element that is only focused gets selected and is not returned, so the
 * user sees it before deleting it.
 */
export function selectedForRemoval(): readonly ElementId[] {
  const before = useEditor.getState().selection;
  const chosen = selectedElements();
  const [first] = chosen;
  if (first !== undefined && chosen === before) return chosen;
  const name = first === undefined ? undefined : currentDesign().elements[first]?.name;
  notify(
    name === undefined ? 'Select an element first.' : `Selected ${name}. Press the key again to delete it.`,
    'bad',
  );
  return [];
}

/** The target of a single-element shortcut: the focused element, or else the first selected one. */
export function selectedElement(): ElementId | undefined {
  const chosen = selectedElements();
  const id = elementAt(document.activeElement);
  return id !== undefined && chosen.includes(id) ? id : chosen[0];
}

export function toggleSelected(id: ElementId): void {
  const { selection } = useEditor.getState();
  select(selection.includes(id) ? selection.filter((other) => other !== id) : [...selection, id]);
}

/** Whether the user has focused this element since the selection last changed. */
export function isFocusedElement(id: ElementId): boolean {
  return id === reachedId;
}

/** Whether the focus is on an element that the user has focused since the selection last changed. */
export function hasFocusedElement(): boolean {
  const id = elementAt(document.activeElement);
  return id !== undefined && id === reachedId;
}
