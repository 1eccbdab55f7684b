import { allow, type Verdict } from '../../core/edits/verdict.ts';
import { changedElements } from '../../core/model/changedElements.ts';
import type { Design } from '../../core/model/design.ts';
import type { ElementId } from '../../core/model/element.ts';
import { referencesIn } from '../../core/model/reference.ts';
import type { CanvasTree } from '../../diagram/canvas/canvasTree.ts';
import { engine } from '../../engine/editorEngine.ts';
import { applyVerdict, currentDesign, select, useEditor } from '../state/store.ts';

/**
 * Carries out an addition, shows it and selects it. If an existing element has only moved, the selection stays. True if it was
 * carried out.
 */
export function applyAddition(verdict: Verdict): boolean {
  const before = currentDesign();
  const { selection } = useEditor.getState();
  if (!applyVerdict(withVisibleAdditions(verdict))) return false;
  const main = mainAddition(before, currentDesign());
  select(main === undefined ? selection.filter((id) => currentDesign().elements[id]) : [main]);
  return true;
}

/** Adds to an edit that the layer of what it adds is shown, in the same undo step. */
export function withVisibleAdditions(verdict: Verdict): Verdict {
  if (!verdict.ok) return verdict;
  return allow(verdict.label, (design, newId) => {
    const next = verdict.edit(design, newId);
    const main = design.view.hiddenLayers.length === 0 ? undefined : mainAddition(design, next);
    return main === undefined ? next : engine.reveal(next, [main]);
  });
}

/**
 * The new element that the user asked for: a container rather than its contents, a mount rather than its filesystem, a resource
 * rather than its network. Undefined if the new elements only came along with a move.
 */
function mainAddition(before: Design, after: Design): ElementId | undefined {
  const tree = engine.canvas(after);
  if (hasMovedIn(engine.canvas(before), tree)) return undefined;
  const added = changedElements(before.elements, after.elements)
    .added.map(({ id }) => id)
    .filter((id) => !Object.hasOwn(before.elements, id));
  const wanted = wantedBy(after, added);
  const asked = added.filter((id) => !wanted.has(id));
  const formOf = (id: ElementId): string | undefined => tree.node(id)?.box.form;
  return (
    added.find((id) => formOf(id) === 'container') ??
    ['leaf', 'chip'].map((form) => asked.find((id) => formOf(id) === form)).find(Boolean) ??
    asked[0]
  );
}

/** What some elements refer to, save for what they stand in: it is there for their sake. */
function wantedBy(design: Design, ids: readonly ElementId[]): ReadonlySet<ElementId> {
  const elements = ids.flatMap((id) => design.elements[id] ?? []);
  const uses = elements.flatMap((element) => {
    const type = engine.catalog.get(element.type);
    const all = referencesIn(element, type?.references ?? []);
    return all.filter(({ path }) => type?.parents.includes(String(path[0])) !== true);
  });
  return new Set(uses.map(({ targetId }) => targetId));
}

/** True if a box that was elsewhere is now in one that was there before. */
function hasMovedIn(before: CanvasTree, after: CanvasTree): boolean {
  const unchanged = new Set(before.sections);
  const changed = after.sections.filter((section) => !unchanged.has(section));
  const ids = changed.flatMap(({ nodes }) => [...nodes.keys()]);
  return ids.some((id) => {
    const home = after.containerOf(id);
    return before.node(id) !== undefined && before.node(home) !== undefined && before.containerOf(id) !== home;
  });
}
