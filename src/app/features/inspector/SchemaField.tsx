import { FlaskConical } from 'lucide-react';
import { isUsedField, valueOriginOf } from '#core/edits/valueOrigins.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase } from '#core/model/element.ts';
import type { FieldMetadata } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import type { z } from '#core/schema.ts';
import { confirmValues } from '../../commands/confirmValues.ts';
import { Button } from '../../ui/Button.tsx';
import { FieldEditor } from './FieldEditor.tsx';
import { FieldRow } from './FieldRow.tsx';
import { storeField } from './storeField.ts';

export interface NamedField {
  readonly name: string;
  readonly schema: z.ZodType;
  readonly note: FieldMetadata | undefined;
}

/** One field of an element, with its label and help. */
export function SchemaField({
  element,
  index,
  field: { name, schema, note: fixed },
  idPrefix = '',
}: {
  readonly element: ElementBase;
  readonly index: DesignIndex;
  readonly field: NamedField;
  /** A prefix that keeps the DOM id unique if the inspector shows the same field. */
  readonly idPrefix?: string;
}) {
  const id = `${idPrefix}${element.id}-${name}`;
  const fallback = fixed?.defaultOf?.({ element, index }) || undefined;
  const note = fixed && fallback ? { ...fixed, help: `${fixed.help ?? ''} Default: ${fallback}.`.trim() } : fixed;
  const label = `${note?.label ?? name}${unknownFields(element, index.design).includes(name) ? ' (unknown)' : ''}`;
  const hasNote = note?.help !== undefined || note?.source !== undefined;
  const isExample =
    note?.example && valueOriginOf(element, name, note) === 'example' && isUsedField(element, note, index);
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
      {isExample && (
        <p className="flex items-center gap-1 text-xs text-muted">
          <FlaskConical aria-hidden="true" size={12} className="text-warn" /> Example value
          <Button
            look="word"
            size="small"
            tabIndex={-1}
            onClick={() => confirmValues([{ elementId: element.id, field: name }])}
          >
            Confirm
          </Button>
        </p>
      )}
    </FieldRow>
  );
}
