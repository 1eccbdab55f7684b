import { claimTypesOf } from '#core/claims/claim.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementType } from '#core/model/element.ts';
import { metadataOf, type FieldMetadata } from '#core/model/field.ts';
import { fieldShape } from '#core/model/fieldShape.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { isShown } from '#core/model/isShown.ts';
import type { z } from '#core/schema.ts';
import { engine } from '#engine/editorEngine.ts';
import { Fold } from '../../ui/Fold.tsx';
import { FieldEditor, isOffered } from './FieldEditor.tsx';
import { FieldRow } from './FieldRow.tsx';
import { storeFieldOfAll } from './storeField.ts';

/** The field types that can be edited for several elements at once. Parents are changed by moving the elements. */
const SHARED = new Set(['choice', 'number', 'text', 'text list', 'reference']);

/** The common fields of several elements of one type. A change applies to all of them as one undo step. */
export function SharedForm({
  elements,
  type,
  index,
}: {
  readonly elements: readonly ElementBase[];
  readonly type: ElementType;
  readonly index: DesignIndex;
}) {
  const [first] = elements;
  if (!first) return null;
  const ids = elements.map(({ id }) => id);
  const fields = Object.entries(type.fields)
    .map(([name, schema]): SharedField => ({ name, schema, note: metadataOf(schema) }))
    .filter((field) => !type.parents.includes(field.name) && isForAll(field, elements))
    .filter((field) => isOffered({ ...field, index, selfId: first.id, value: fieldValue(first, field.name) }));
  const isRare = ({ note }: SharedField): boolean => note?.advanced === true;
  const row = ({ name, schema, note }: SharedField) => {
    const id = `all-${name}`;
    const label = note?.label ?? name;
    const value = fieldValue(first, name);
    const isSame = elements.every((element) => JSON.stringify(fieldValue(element, name)) === JSON.stringify(value));
    const hasNote = note?.help !== undefined || note?.source !== undefined;
    return (
      <FieldRow key={name} id={id} label={label} note={note}>
        <FieldEditor
          id={id}
          schema={schema}
          note={note}
          value={isSame ? value : undefined}
          placeholder={isSame ? undefined : 'multiple values'}
          index={index}
          selfId={first.id}
          describedBy={hasNote ? `${id}-note` : undefined}
          store={(next, typing) => storeFieldOfAll(ids, { field: name, label, value: next }, typing ? id : undefined)}
        />
      </FieldRow>
    );
  };
  const rare = fields.filter(isRare);
  return (
    <section
      aria-label={`Properties of ${elements.length} elements`}
      className="flex flex-col gap-2.5 border-t border-line pt-3"
    >
      {fields.filter((field) => !isRare(field)).map(row)}
      {rare.length > 0 && <Fold title="Advanced">{rare.map(row)}</Fold>}
    </section>
  );
}

interface SharedField {
  readonly name: string;
  readonly schema: z.ZodType;
  readonly note: FieldMetadata | undefined;
}

/** Excludes fields that must be unique, and fields that are hidden for any of the elements. */
function isForAll({ name, schema, note }: SharedField, elements: readonly ElementBase[]): boolean {
  const shape = fieldShape(schema);
  if (!shape || !SHARED.has(shape.kind) || note === undefined) return false;
  if (claimTypesOf(engine.catalog, elements[0]?.type ?? '').some(({ field }) => field === name)) return false;
  return elements.every((element) => isShown(note, element));
}
