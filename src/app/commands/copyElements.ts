import type { PastePlace } from '#clipboard/clipboard.ts';
import { printPart } from '#clipboard/partText.ts';
import { mapEdit, withSubject, type Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import { bySiblingOrder } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { EMPTY_GRID, idsIn, joinGrids, mapGrid } from '#core/model/grid.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { succeed, type Result } from '#core/result.ts';
import { startInSteps } from '#engine/analysis.ts';
import { engine } from '#engine/editorEngine.ts';
import { isSmall } from '../state/isSmall.ts';
import type { WantedPaste } from '../state/jobs/planPaste.ts';
import { runJob } from '../state/jobs/runJob.ts';
import { shareElements } from '../state/jobs/shareElements.ts';
import { inSlices } from '../state/runInSlices.ts';
import { selectedElements } from '../state/selection.ts';
import { openDialog } from '../state/shellState.ts';
import { patchShownView, shownView } from '../state/shownView.ts';
import { applyVerdict, currentDesign, notify, select, useEditor } from '../state/store.ts';
import { waitFor } from '../state/waitFor.ts';
import { focusNewElement, focusedViewOf } from './focusNewElement.ts';
import { findLastCut } from './lastCut.ts';

/** The selected elements as text for the clipboard; undefined if nothing is selected. */
export function copySelected(): string | undefined {
  const part = engine.copy(currentDesign(), selectedElements());
  return part.roots.length > 0 ? printPart(part) : undefined;
}

/** Shows a notice of what was copied. */
export function notifyCopied(word: 'copied' | 'cut'): void {
  const names = useEditor.getState().selection.map((id) => currentDesign().elements[id]?.name ?? id);
  const verb = word === 'cut' ? 'Cut' : 'Copied';
  notify(names.length === 1 ? `${verb} ${names[0]}.` : `${verb} ${names.length} elements.`);
}

/** Pastes elements into the design, inside the selected element if that accepts them. On failure, shows the reason and returns false. Many elements are prepared in a worker, and arrive later. */
export function pasteElements(text: string): boolean {
  const part = engine.readPart(text);
  if (!part.ok) {
    openDialog({ name: 'problems', title: 'Cannot paste', problems: part.error });
    return false;
  }
  const [selected] = useEditor.getState().selection;
  const place: PastePlace = selected === undefined ? 'beside' : { into: selected };
  const [design, cut] = [currentDesign(), findLastCut(text)];
  const roots = part.value.roots.flatMap((id) => part.value.elements[id] ?? []);
  if (cut || isSmall(part.value)) return takeCopies(engine.pasteVerdict(design, part.value, place, cut), roots);
  copyInWorker({ design, part: part.value, place }, roots);
  return true;
}

function copyInWorker(wanted: WantedPaste, chosen: readonly ElementBase[]): void {
  const { design } = wanted;
  waitFor(
    'part' in wanted ? 'Pasting' : 'Duplicating',
    async (options): Promise<Result<Verdict, string>> => {
      const plan = await runJob('planPaste', wanted, options);
      if (!plan.ok) return plan;
      if (!plan.value.ok) return succeed(plan.value);
      const after = shareElements(design, plan.value.after);
      await inSlices(startInSteps(engine.analyze(after)));
      return succeed({ ...plan.value, edit: () => after });
    },
    (verdict) => {
      if (currentDesign() !== design) notify('Nothing was added, because the design has changed meanwhile.', 'bad');
      else takeCopies(verdict, chosen);
    },
  );
}

/** Duplicates the selected elements next to the originals. */
export function duplicateSelected(): void {
  const [design, ids] = [currentDesign(), selectedElements()];
  if (ids.length === 0) notify('Select an element first.', 'bad');
  else if (isSmall(design) || isSmall(engine.copy(design, ids))) duplicate(ids, 'beside');
  else
    copyInWorker(
      { design, ids, place: 'beside' },
      ids.flatMap((id) => design.elements[id] ?? []),
    );
}

/** Duplicates elements. `adjust` extends the edit within the same undo step. */
export function duplicate(
  ids: readonly ElementId[],
  place: PastePlace,
  adjust = (verdict: Verdict): Verdict => verdict,
): void {
  const design = currentDesign();
  takeCopies(
    adjust(engine.duplicateVerdict(design, ids, place)),
    ids.flatMap((id) => design.elements[id] ?? []),
  );
}

/** Applies the paste or duplicate edit if it is allowed, and selects the copies. */
function takeCopies(verdict: Verdict, chosen: readonly ElementBase[]): boolean {
  const before = currentDesign().elements;
  const isDone = applyVerdict(
    mapEdit(
      withSubject(verdict, { copiedTypes: chosen.map(({ type }) => type) }),
      (edit) => (design, newId) => besideOriginals(design, edit(design, newId), chosen),
    ),
  );
  if (isDone) selectCopies(before, chosen);
  return isDone;
}

/** Puts the copy of each element that the author has placed on its right, unless the copy has a place or is in another container. */
function besideOriginals(before: Design, after: Design, chosen: readonly ElementBase[]): Design {
  const { grid } = shownView(after);
  if (grid === undefined) return after;
  const [tree, placed] = [engine.nesting(after), new Set(idsIn(grid))];
  const placeOf = ({ id, type }: ElementBase): string => `${type} ${tree.containerOf(id)}`;
  const copies = groupBy(
    Object.values(after.elements)
      .filter(({ id }) => !before.elements[id] && !placed.has(id))
      .sort(bySiblingOrder),
    placeOf,
  );
  const copyOf = new Map(
    [...groupBy(chosen.toSorted(bySiblingOrder), placeOf)].flatMap(([place, own]) =>
      own.map(({ id }, at) => [id, copies.get(place)?.[at]?.id] as const),
    ),
  );
  return patchShownView(after, { grid: mapGrid(grid, (id) => joinGrids('row', [id, copyOf.get(id) ?? EMPTY_GRID])) });
}

/** Selects the copies of the selected elements, but not the copies of their dependencies. */
function selectCopies(before: Design['elements'], chosen: readonly ElementBase[]): void {
  const types = new Set(chosen.map(({ type }) => type));
  const { elements } = currentDesign();
  const tree = engine.nesting(currentDesign());
  const isCopy = (id = ''): boolean => !before[id] && types.has(elements[id]?.type ?? '');
  const roots = Object.values(elements).filter(({ id }) => isCopy(id) && !isCopy(tree.containerOf(id)));
  if (roots.length === 0) return;
  select(roots.slice(0, chosen.length).map(({ id }) => id));
  const { activeElement } = document;
  if (activeElement?.closest('[data-element]')) focusNewElement(undefined, focusedViewOf(activeElement));
}
