import { allow, type Verdict } from '#core/edits/verdict.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { containersOf } from '#core/model/nesting.ts';
import { DROP_NOT_SUPPORTED } from '#engine/createGestures.ts';
import { engine } from '#engine/editorEngine.ts';
import { wrapInContainer } from '../../commands/wrapInContainer.ts';

/**
 * Where a click adds a palette item. Tries the selected element and its containers, then the top level (so a server joins no cluster unasked), then
 * the emptiest accepting container.
 */
export function defaultDropTarget(design: Design, itemId: string, selection: readonly ElementId[]): Verdict {
  // A container takes all that is selected, not only the first element.
  const item = selection.length > 1 ? engine.palette.find(({ id }) => id === itemId) : undefined;
  const around = item && wrapInContainer(design, selection, item);
  if (around) return allow(around.label, () => around.design);
  const ask = (targetId: ElementId | undefined): Verdict => engine.dropVerdict(design, { new: itemId }, targetId);
  const tree = engine.nesting(design);
  const { index } = engine.analyze(design);
  const near = selection.flatMap((id) => containersOf(index, tree, id)).map(ask);
  const chosen = near.find(isDirect);
  if (chosen) return chosen;
  const atTopLevel = ask(undefined);
  if (isDirect(atTopLevel) || (atTopLevel.ok && atTopLevel.choices)) return atTopLevel;
  const answers = index.elements.flatMap((element) => {
    const node = tree.node(element.id);
    const verdict = node?.form === 'container' ? ask(element.id) : undefined;
    return node && verdict ? [{ verdict, count: node.children.length }] : [];
  });
  const byRoom = answers.toSorted((a, b) => a.count - b.count).map(({ verdict }) => verdict);
  const reason = [...near, ...byRoom].find((verdict) => !verdict.ok && verdict.why !== DROP_NOT_SUPPORTED);
  return (
    near.find(({ ok }) => ok) ??
    byRoom.find(isDirect) ??
    [atTopLevel, ...byRoom].find(({ ok }) => ok) ??
    reason ??
    atTopLevel
  );
}

function isDirect(verdict: Verdict): boolean {
  return verdict.ok && !verdict.addsMissing;
}
