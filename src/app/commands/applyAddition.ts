import type { Verdict } from '#core/edits/verdict.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { mainAddition } from '#engine/mainAddition.ts';
import { addedLine } from '#kinds/common/index.ts';
import { selectLine } from '../state/selectedLine.ts';
import { applyVerdict, currentDesign, select, useEditor } from '../state/store.ts';
import { isInElementPane } from '../ui/isInElementPane.ts';

/** Applies an edit that adds elements, then selects the main new one. A mere move keeps the selection. Returns true if applied. */
export function applyAddition(verdict: Verdict, item?: string): boolean {
  const before = currentDesign();
  const { selection } = useEditor.getState();
  if (!applyVerdict(verdict, item)) return false;
  const main = mainAddition(engine, before, currentDesign(), item);
  select(main === undefined ? selection.filter((id) => currentDesign().elements[id]) : [main]);
  return true;
}

/** Applies a link. A new line is selected, so that it can be labeled at once. Otherwise the start of the link is. */
export function applyLink(verdict: Verdict, fromId: ElementId): void {
  const before = currentDesign();
  if (!applyVerdict(verdict)) return;
  const line = addedLine(before, currentDesign());
  // The next keys are for the line.
  if (line && !isInElementPane(document.activeElement) && document.activeElement instanceof HTMLElement)
    document.activeElement.blur();
  if (line) selectLine({ ...line, isNew: true });
  else select([fromId].filter((id) => currentDesign().elements[id]));
}
