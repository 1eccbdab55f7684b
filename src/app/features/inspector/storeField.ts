import type { Edit } from '#core/edits/edit.ts';
import type { ElementId } from '#core/model/element.ts';
import { engine } from '#engine/editorEngine.ts';
import { replaceSecretsIn, secretsOfElement } from '#secrets/designSecrets.ts';
import { commit, currentDesign, notify } from '../../state/store.ts';

/** Stores a field value as one undo step, or shows why it was refused. */
export function storeField(elementId: ElementId, field: string, value: unknown, coalesceKey: string | undefined): void {
  const verdict = engine.fieldVerdict(currentDesign(), elementId, field, value);
  if (verdict.ok) commit(verdict.label, verdict.edit, coalesceKey, verdict.subject);
  else notify(verdict.why, 'bad');
}

/** Stores a value in the same field of several elements as one undo step. If any element refuses it, none is changed. */
export function storeFieldOfAll(
  ids: readonly ElementId[],
  { field, label, value }: { readonly field: string; readonly label: string; readonly value: unknown },
  coalesceKey: string | undefined,
): void {
  const before = currentDesign();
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
}

/** Takes typed secrets out of the options of an element, as an import does, where the hosts can fill them in. */
export function replaceTypedSecrets(id: ElementId): void {
  const element = currentDesign().elements[id];
  for (const { field, place, fate } of element ? secretsOfElement(element, engine.catalog).places : []) {
    if (fate !== 'entered') continue;
    commit(`Replace the secret in ${place}`, replaceSecretsIn(id, field, engine.catalog));
    notify(`Replaced the secret in ${place} with a placeholder. You enter it on the hosts when you deploy the bundle.`);
  }
}
