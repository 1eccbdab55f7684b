import { memo, type ComponentProps, type ReactNode } from 'react';
import { designBeforeEdit } from '#core/edits/history.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isShown } from '#core/model/isShown.ts';
import { SourceLineText } from '../../components/SourceLineText.tsx';
import type { ElementBase, ElementType } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { fail, succeed } from '#core/result.ts';
import { engine } from '#engine/editorEngine.ts';
import { reportRename } from '../../state/editedText.ts';
import { afterPause, commit, useEditor } from '../../state/store.ts';
import { isLabel, validateName } from '../../state/validateName.ts';
import { Fold } from '../../ui/Fold.tsx';
import { isOffered } from './FieldEditor.tsx';
import { FieldRow } from './FieldRow.tsx';
import { SchemaField, type NamedField } from './SchemaField.tsx';
import { TextBox } from './TextBox.tsx';

/** The form for an element, generated from its schema. The name comes first, and rarely used fields are collapsed. */
export function ElementForm({
  element,
  type,
  index,
  isSettled,
  children,
}: {
  readonly element: ElementBase;
  readonly type: ElementType;
  readonly index: DesignIndex;
  /** False until the rest of the page has followed an edit. Until then, only the fields whose values have changed are updated. */
  readonly isSettled: boolean;
  /** Shown between the main fields and the collapsed ones. */
  readonly children?: ReactNode;
}) {
  const shown = Object.entries(type.fields)
    .map(([name, schema]): NamedField => ({ name, schema, note: metadataOf(schema) }))
    .filter(({ note }) => isShown(note, element))
    .filter((field) => isOffered({ ...field, index, selfId: element.id, value: fieldValue(element, field.name) }));
  const isRare = ({ note }: NamedField): boolean => note?.advanced === true;
  const row = (field: NamedField) => (
    <SettledField key={field.name} isSettled={isSettled} element={element} index={index} field={field} />
  );
  const rare = shown.filter(isRare);
  return (
    <div className="flex flex-col gap-2.5">
      <NameField element={element} />
      {shown.filter((field) => !isRare(field)).map(row)}
      {children}
      {rare.length > 0 && <Fold title="Advanced">{rare.map(row)}</Fold>}
      {element.imported && (
        <p className="text-xs text-muted">
          Imported from <SourceLineText origin={element.imported} />
        </p>
      )}
    </div>
  );
}

const SettledField = memo(
  function SettledField({
    isSettled: _isSettled,
    ...props
  }: ComponentProps<typeof SchemaField> & { readonly isSettled: boolean }) {
    return <SchemaField {...props} />;
  },
  (before, after) =>
    !after.isSettled &&
    before.element.id === after.element.id &&
    fieldValue(before.element, after.field.name) === fieldValue(after.element, after.field.name),
);

function NameField({ element }: { readonly element: ElementBase }) {
  const id = `${element.id}-name`;
  return (
    <FieldRow id={id} label={isLabel(element) ? 'Label' : 'Name'} note={undefined}>
      <TextBox
        id={id}
        stored={element.name}
        accept={(text) => {
          const why = validateName(text, element);
          if (why !== undefined) return fail(why);
          const key = `name:${element.id}`;
          const before = designBeforeEdit(useEditor.getState().history, key);
          commit(`Rename ${element.name || element.type}`, engine.rename(element.id, text), key, {
            ids: [element.id],
            field: 'name',
          });
          afterPause(() => reportRename(before, element.id));
          return succeed(text);
        }}
      />
    </FieldRow>
  );
}
