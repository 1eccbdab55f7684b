import { inSequence, removeElements, type Edit } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { displayName, formatNames } from '#core/rules/formatNames.ts';
import type { EditContext, Kind } from '#kinds/contract/kind.ts';

interface Removal {
  readonly ids: readonly ElementId[];
  readonly verb: 'Delete' | 'Cut';
  /** Adds the follow-up changes of the kinds to an edit. */
  settle(edit: Edit): Edit;
}

/** Deletes elements as a user does: what can outlive them moves elsewhere first, and the note says where. */
export function removeVerdict(kinds: readonly Kind[], context: EditContext, { ids, verb, settle }: Removal): Verdict {
  const { catalog, design } = context.index;
  const chosen = ids.flatMap((id) => context.index.get(id) ?? []);
  const [first] = chosen;
  if (!first) return refuse('Select an element first.');
  const prepare: Edit = (current, newId) =>
    inSequence(kinds.flatMap((kind) => kind.edits.beforeRemoval?.(new Set(ids), context.at(current)) ?? []))(
      current,
      newId,
    );
  const verdict = allow(
    `${verb} ${chosen.length === 1 ? displayName(first, context.index) : `${chosen.length} elements`}`,
    inSequence([settle(prepare), settle((current) => removeElements(catalog, current, ids))]),
  );
  const note = describeMoves(context, context.at(prepare(design, sequentialIds(design.elements))));
  return { ...verdict, subject: { ids }, ...(note !== '' && { note }) };
}

function describeMoves({ index: before }: EditContext, { index: after }: EditContext): string {
  const moved = changedElements(before.design.elements, after.design.elements).added.filter((element) => {
    const old = before.get(element.id);
    return old && before.parentOf(old)?.id !== after.parentOf(element)?.id;
  });
  return [...groupBy(moved, (element) => after.parentOf(element)?.name)]
    .map(([name = 'the top level', elements]) => `Moved ${formatNames(elements)} to ${name}.`)
    .join(' ');
}
