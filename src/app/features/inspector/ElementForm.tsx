import type { DesignIndex } from '../../../core/model/designIndex.ts';
import { unknownFields } from '../../../core/model/unknownFields.ts';
import { SourceLineText } from '../../components/SourceLineText.tsx';
import type { ElementBase, ElementType } from '../../../core/model/element.ts';
import { metadataOf, type FieldMetadata } from '../../../core/model/field.ts';
import { fieldValue } from '../../../core/model/fieldValue.ts';
import { MAX_NAME_LENGTH } from '../../../core/model/nameLength.ts';
import { fail, succeed } from '../../../core/result.ts';
import type { z } from '../../../core/schema.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { commit } from '../../state/store.ts';
import { AdvancedFields } from './AdvancedFields.tsx';
import { FieldEditor } from './FieldEditor.tsx';
import { FieldRow } from './FieldRow.tsx';
import { isShown } from './isShown.ts';
import { storeField } from './storeField.ts';
import { TextBox } from './TextBox.tsx';

interface NamedField {
  readonly name: string;
  readonly schema: z.ZodType;
  readonly note: FieldMetadata | undefined;
}

/** All fields of an element, generated from its schema: the name first, rare ones folded. */
export function ElementForm({
  element,
  type,
  index,
}: {
  readonly element: ElementBase;
  readonly type: ElementType;
  readonly index: DesignIndex;
}) {
  const shown = Object.entries(type.fields)
    .map(([name, schema]): NamedField => ({ name, schema, note: metadataOf(schema) }))
    .filter(({ note }) => isShown(note, element));
  const isRare = ({ note }: NamedField): boolean => note?.advanced === true;
  const row = (field: NamedField) => <SchemaField key={field.name} element={element} index={index} field={field} />;
  const rare = shown.filter(isRare);
  return (
    <div className="flex flex-col gap-2.5">
      <NameField element={element} />
      {shown.filter((field) => !isRare(field)).map(row)}
      {rare.length > 0 && <AdvancedFields>{rare.map(row)}</AdvancedFields>}
      {element.imported && (
        <p className="text-xs text-muted">
          Imported from <SourceLineText origin={element.imported} />
        </p>
      )}
    </div>
  );
}

function SchemaField({
  element,
  index,
  field: { name, schema, note: fixed },
}: {
  readonly element: ElementBase;
  readonly index: DesignIndex;
  readonly field: NamedField;
}) {
  const id = `${element.id}-${name}`;
  const fallback = fixed?.defaultOf?.({ element, index }) || undefined;
  const note = fixed && fallback ? { ...fixed, help: `${fixed.help ?? ''} Default: ${fallback}.`.trim() } : fixed;
  const label = `${note?.label ?? name}${unknownFields(element, index.design).includes(name) ? ' (unknown)' : ''}`;
  const hasNote = note?.help !== undefined || note?.source !== undefined;
  return (
    <FieldRow id={id} label={label} note={note}>
      <FieldEditor
        id={id}
        schema={schema}
        note={note}
        value={fieldValue(element, name)}
        placeholder={fallback}
        index={index}
        selfId={element.id}
        describedBy={hasNote ? `${id}-note` : undefined}
        store={(value, typing) => storeField(element.id, name, value, typing ? `field:${id}` : undefined)}
      />
    </FieldRow>
  );
}

/** The name of an element. */
function NameField({ element }: { readonly element: ElementBase }) {
  const id = `${element.id}-name`;
  return (
    <FieldRow id={id} label="Name" note={undefined}>
      <TextBox
        id={id}
        stored={element.name}
        accept={(text) => {
          if (text.length > MAX_NAME_LENGTH) return fail(`Enter at most ${MAX_NAME_LENGTH} characters.`);
          if (text.trim() === '') return fail('A name is required.');
          commit(`Rename ${element.name}`, engine.rename(element.id, text), `name:${element.id}`);
          return succeed(text);
        }}
      />
    </FieldRow>
  );
}
