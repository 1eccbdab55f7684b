import type { Verdict } from '../../core/edits/verdict.ts';
import { changedElements } from '../../core/model/changedElements.ts';
import type { ElementId } from '../../core/model/element.ts';
import { referencesIn } from '../../core/model/reference.ts';
import type { CanvasTree } from '../../diagram/canvas/canvasTree.ts';
import { engine } from '../../engine/editorEngine.ts';
import { applyVerdict, currentDesign, select, useEditor } from '../state/store.ts';

/**
 * Carries out what adds something. Of the new elements the one that matters most is selected: a container rather than what is
 * in it; a mount rather than the filesystem, and a resource rather than the network, that were made for it. Where something that was there has
 * moved in, the new elements only came along, and the selection stays. True if it was carried out.
 */
export function applyAddition(verdict: Verdict): boolean {
  const design = currentDesign();
  const before = design.elements;
  const { selection } = useEditor.getState();
  if (!applyVerdict(verdict)) return false;
  const tree = engine.canvas(currentDesign());
  if (hasMovedIn(engine.canvas(design), tree)) {
    select(selection.filter((id) => currentDesign().elements[id]));
    return true;
  }
  const added = changedElements(before, currentDesign().elements)
    .added.map(({ id }) => id)
    .filter((id) => !Object.hasOwn(before, id));
  const wanted = wantedBy(added);
  const asked = added.filter((id) => !wanted.has(id));
  const formOf = (id: ElementId): string | undefined => tree.node(id)?.box.form;
  const main =
    added.find((id) => formOf(id) === 'container') ??
    ['leaf', 'chip'].map((form) => asked.find((id) => formOf(id) === form)).find(Boolean) ??
    asked[0];
  if (main !== undefined) select([main]);
  return true;
}

/** What some elements refer to, save for what they stand in: it is there for their sake. */
function wantedBy(ids: readonly ElementId[]): ReadonlySet<ElementId> {
  const elements = ids.flatMap((id) => currentDesign().elements[id] ?? []);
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
