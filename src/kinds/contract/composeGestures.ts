import { inSequence, type Edit } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { allow, type Verdict, type Allowed } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import { bySiblingOrder } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import type { EditContext } from './kind.ts';

/** A later step of an edit. It is decided on the design that the earlier steps leave, and skipped if it is refused there. */
export function laterStep(context: EditContext, decide: (context: EditContext) => Verdict | undefined): Edit {
  return (design, newId) => {
    const verdict = decide(context.at(design));
    return verdict?.ok === true ? verdict.edit(design, newId) : design;
  };
}

/** Links to an empty container, such as a filer without exports, by first dropping the palette item `item` into it. */
export function linkThroughNew(
  item: string,
  [container, other]: readonly [ElementBase, ElementBase],
  context: EditContext,
): Verdict | undefined {
  const addition = context.drop({ new: item }, container.id);
  if (!addition.ok) return undefined;
  const link = (later: EditContext): Verdict | undefined => {
    const [added] = later.representedBy(container);
    return added && later.link(added.id, other.id);
  };
  const { design } = context.index;
  const tried = link(context.at(addition.edit(design, sequentialIds(design.elements))));
  if (tried?.ok !== true) return undefined;
  return allow(`${addition.label} and link it to ${other.name}`, (current, newId) =>
    laterStep(context, link)(addition.edit(current, newId), newId),
  );
}

/** A gesture that first drops a palette item that is missing. `next` gets the first element which that drop has added. */
export function afterAdding(
  context: EditContext,
  { label, item, into }: { readonly label: string; readonly item: string; readonly into?: ElementBase | undefined },
  next: (later: EditContext, addedId: ElementId) => Verdict | undefined,
): Verdict {
  const addition = context.drop({ new: item }, into?.id);
  if (!addition.ok) return addition;
  return addingMissing(label, (design, newId) => {
    const prepared = addition.edit(design, newId);
    const added = changedElements(design.elements, prepared.elements).added.filter(({ id }) => !design.elements[id]);
    const [first] = added.toSorted(bySiblingOrder);
    return laterStep(context, (later) => first && next(later, first.id))(prepared, newId);
  });
}

export function addingMissing(label: string, edit: Edit): Allowed {
  return { ...allow(label, edit), addsMissing: true };
}

/** Applies a gesture to each element that allows it. If none does, the result is the first refusal. */
export function forEachOf<T>(
  items: readonly T[],
  label: string,
  context: EditContext,
  decide: (item: T, context: EditContext) => Verdict,
): Verdict | undefined {
  if (!items.some((item) => decide(item, context).ok)) return (items[0] && decide(items[0], context)) || undefined;
  return allow(label, inSequence(items.map((item) => laterStep(context, (later) => decide(item, later)))));
}
