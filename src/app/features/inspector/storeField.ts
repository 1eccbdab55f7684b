import type { Edit } from '#core/edits/edit.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { guardSetting, type SecretPlace } from '#secrets/designSecrets.ts';
import { afterPause, commit, currentDesign, notify } from '../../state/store.ts';

// A typed secret is replaced before the value is stored, so that it reaches no undo step, autosave or version.
// Both functions return the value with its placeholders, or undefined if nothing was replaced.

/** Stores a field value as one undo step, or shows why it was refused. */
export function storeField(id: ElementId, field: string, value: unknown, coalesceKey: string | undefined): unknown {
  const guarded = guardSetting(currentDesign().elements[id], field, value, engine.catalog);
  const verdict = engine.fieldVerdict(currentDesign(), id, field, guarded?.value ?? value);
  if (!verdict.ok) return notify(verdict.why, 'bad');
  commit(verdict.label, verdict.edit, coalesceKey, verdict.subject);
  if (guarded) announce(guarded);
  return guarded?.value;
}

/** Stores a value in the same field of several elements as one undo step. If any element refuses it, none is changed. */
export function storeFieldOfAll(
  ids: readonly ElementId[],
  { field, label, value: typed }: { readonly field: string; readonly label: string; readonly value: unknown },
  coalesceKey: string | undefined,
): unknown {
  const before = currentDesign();
  const [first] = ids.map((id) => before.elements[id]);
  const guarded = guardSetting(first, field, typed, engine.catalog);
  const value = guarded?.value ?? typed;
  for (const id of ids) {
    const verdict = engine.fieldVerdict(before, id, field, value);
    if (!verdict.ok) return notify(`${before.elements[id]?.name ?? id}: ${verdict.why}`, 'bad');
  }
  const edit: Edit = (design, newId) =>
    ids.reduce((current, id) => {
      const verdict = engine.fieldVerdict(current, id, field, value);
      return verdict.ok ? verdict.edit(current, newId) : current;
    }, design);
  commit(`Set ${label} of ${ids.length} elements`, edit, coalesceKey, { ids, field });
  if (guarded) announce(guarded);
  return guarded?.value;
}

function announce({ place, fate }: SecretPlace): void {
  const rest =
    fate === 'entered' ? 'You enter it on the hosts when you deploy the bundle.' : 'It cannot be entered on the hosts.';
  afterPause(() => notify(`Replaced the secret in ${place} with a placeholder. ${rest}`));
}
