import { mapEdit, type Verdict } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { containersOf, type Nesting } from '#core/model/nesting.ts';
import { referencesIn } from '#core/model/reference.ts';
import { engine } from '#engine/editorEngine.ts';
import { isDependent } from '#kinds/common/index.ts';
import { useDiagramStyle } from '../state/diagramStyle.ts';
import { patchShownView, shownView } from '../state/shownView.ts';
import { applyVerdict, currentDesign, select, shownPosition, useEditor } from '../state/store.ts';

/** Applies an edit that adds elements, then reveals and selects the main new one. A mere move keeps the selection. Returns true if applied. */
export function applyAddition(verdict: Verdict): boolean {
  const before = currentDesign();
  const { selection } = useEditor.getState();
  if (!applyGesture(verdict)) return false;
  const main = mainAddition(before, currentDesign());
  select(main === undefined ? selection.filter((id) => currentDesign().elements[id]) : [main]);
  return true;
}

/** Applies a link. A new arrow is selected, so that it can be labeled at once. Otherwise the start of the link is. */
export function applyLink(verdict: Verdict, fromId: ElementId): void {
  const before = currentDesign().elements;
  if (!applyGesture(withVisibleDependencies(verdict))) return;
  const { elements } = currentDesign();
  const arrow = changedElements(before, elements).added.find(({ id, type }) => type === 'arrow' && !before[id]);
  select([arrow?.id ?? fromId].filter((id) => elements[id]));
}

function withVisibleDependencies(verdict: Verdict): Verdict {
  return mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    const countOf = (element: ElementBase | undefined): number =>
      isDependent(element) ? (element.callsIds?.length ?? 0) : 0;
    const hasNew = changedElements(design.elements, next.elements).added.some(
      (one) => countOf(one) > countOf(design.elements[one.id]),
    );
    const hiddenLayers = shownView(next).hiddenLayers.filter((layer) => layer !== 'dependencies');
    return hasNew ? patchShownView(next, { hiddenLayers }) : next;
  });
}

/** Applies the edit of a gesture. What it adds is shown, and the notice names what it deletes. Returns true if applied. */
export function applyGesture(verdict: Verdict): boolean {
  const isNamed = verdict.ok && verdict.label.includes(' and delete ');
  return applyVerdict(withVisibleAdditions(verdict), isNamed ? undefined : engine.describeDeletions);
}

/** Extends an edit to show the elements that it adds in the view on the screen, in the same undo step. */
export function withVisibleAdditions(verdict: Verdict): Verdict {
  return mapEdit(verdict, (edit) => (design, newId) => {
    const next = edit(design, newId);
    const { style } = useDiagramStyle.getState();
    const { selection } = shownView(next);
    const isAllShown = !selection && engine.hiddenLayers(design, style, shownPosition()).length === 0;
    const main = isAllShown ? undefined : mainAddition(design, next);
    if (main === undefined) return next;
    const isOutside =
      selection &&
      !containersOf(engine.analyze(next).index, engine.nesting(next), main).some((id) => selection.includes(id));
    const selected = isOutside ? patchShownView(next, { selection: [...selection, main] }) : next;
    return engine.reveal(selected, [main], style, shownPosition());
  });
}

/**
 * The main element of an addition: a container rather than its contents, a service rather than its mount, a mount rather than its filesystem, a resource rather
 * than its network. Undefined if the new elements are only side effects of a move or a link.
 */
function mainAddition(before: Design, after: Design): ElementId | undefined {
  const tree = engine.nesting(after);
  if (hasMovedIn(engine.nesting(before), tree)) return undefined;
  const changed = changedElements(before.elements, after.elements).added.toSorted((a, b) => a.order - b.order);
  const isNew = ({ id }: ElementBase): boolean => !Object.hasOwn(before.elements, id);
  const added = changed.filter(isNew).map(({ id }) => id);
  const wanted = dependenciesAmong(after, added);
  // An address is a side effect unless it is the only change, and so is the mount that an existing service needs for its data.
  const movesData = changed.some(
    (one) => !isNew(one) && fieldValue(one, 'dataPath') !== fieldValue(before.elements[one.id] ?? one, 'dataPath'),
  );
  const isOnlyAddresses = changed.every(({ type }) => type === 'address');
  const asked = added.filter(
    (id) => !movesData && !wanted.has(id) && (isOnlyAddresses || after.elements[id]?.type !== 'address'),
  );
  const formOf = (id: ElementId): string | undefined => tree.node(id)?.form;
  // What an element needs is added before it, so the last type is the one that the user asked for.
  const leafType = after.elements[asked.findLast((id) => formOf(id) === 'leaf') ?? '']?.type;
  return (
    added.find((id) => formOf(id) === 'container') ??
    asked.find((id) => after.elements[id]?.type === leafType) ??
    asked.find((id) => formOf(id) === 'chip') ??
    asked[0]
  );
}

/** The elements that `ids` refer to, except their containers. These were added only as dependencies. */
function dependenciesAmong(design: Design, ids: readonly ElementId[]): ReadonlySet<ElementId> {
  const elements = ids.flatMap((id) => design.elements[id] ?? []);
  const uses = elements.flatMap((element) => {
    const type = engine.catalog.get(element.type);
    const all = referencesIn(element, type?.references ?? []);
    return all.filter(({ path }) => type?.parents.includes(String(path[0])) !== true);
  });
  return new Set(uses.map(({ targetId }) => targetId));
}

/** True if an existing box has moved into an existing container. */
function hasMovedIn(before: Nesting, after: Nesting): boolean {
  const unchanged = new Set(before.groups);
  const ids = after.groups.flatMap((boxes) => (unchanged.has(boxes) ? [] : [...boxes.keys()]));
  return ids.some((id) => {
    const home = after.containerOf(id);
    return before.node(id) !== undefined && before.node(home) !== undefined && before.containerOf(id) !== home;
  });
}
