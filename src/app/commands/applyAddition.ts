import { mapEdit, type Verdict } from '#core/edits/verdict.ts';
import type { ElementId } from '#core/model/element.ts';
import { containersOf } from '#core/model/nesting.ts';
import { engine } from '#engine/editorEngine.ts';
import { mainAddition } from '#engine/mainAddition.ts';
import { addedLine } from '#kinds/common/index.ts';
import { useDiagramStyle } from '../state/diagramStyle.ts';
import { selectLine } from '../state/selectedLine.ts';
import { patchShownView, shownView } from '../state/shownView.ts';
import { applyVerdict, currentDesign, select, shownPosition, useEditor } from '../state/store.ts';
import { isInElementPane } from '../ui/isInElementPane.ts';

/** Applies an edit that adds elements, then reveals and selects the main new one. A mere move keeps the selection. Returns true if applied. */
export function applyAddition(verdict: Verdict, item?: string): boolean {
  const before = currentDesign();
  const { selection } = useEditor.getState();
  if (!applyGesture(verdict, item)) return false;
  const main = mainAddition(engine, before, currentDesign(), item);
  select(main === undefined ? selection.filter((id) => currentDesign().elements[id]) : [main]);
  return true;
}

/** Applies a link. A new line is selected, so that it can be labeled at once. Otherwise the start of the link is. */
export function applyLink(verdict: Verdict, fromId: ElementId): void {
  const before = currentDesign();
  if (!applyGesture(withVisibleDependencies(verdict))) return;
  const line = addedLine(before, currentDesign());
  // The next keys are for the line.
  if (line && !isInElementPane(document.activeElement) && document.activeElement instanceof HTMLElement)
    document.activeElement.blur();
  if (line) selectLine({ ...line, isNew: true });
  else select([fromId].filter((id) => currentDesign().elements[id]));
}

function withVisibleDependencies(verdict: Verdict): Verdict {
  return mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    const hasNew = addedLine(design, next)?.key.startsWith('needs-');
    const hiddenLayers = shownView(next).hiddenLayers.filter((layer) => layer !== 'dependencies');
    return hasNew ? patchShownView(next, { hiddenLayers }) : next;
  });
}

/** Applies the edit of a gesture. What it adds is shown. Returns true if applied. */
export function applyGesture(verdict: Verdict, item?: string): boolean {
  return applyVerdict(withVisibleAdditions(verdict, item));
}

/** Extends an edit to show the elements that it adds in the view on the screen, in the same undo step. */
export function withVisibleAdditions(verdict: Verdict, item?: string): Verdict {
  return mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    const { style } = useDiagramStyle.getState();
    const { selection } = shownView(next);
    const isAllShown = !selection && engine.hiddenLayers(design, style, shownPosition()).length === 0;
    const main = isAllShown ? undefined : mainAddition(engine, design, next, item);
    if (main === undefined) return next;
    const isOutside =
      selection &&
      !containersOf(engine.analyze(next).index, engine.nesting(next), main).some((id) => selection.includes(id));
    const selected = isOutside ? patchShownView(next, { selection: [...selection, main] }) : next;
    return engine.reveal(selected, [main], style, shownPosition());
  });
}
