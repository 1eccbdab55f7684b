import { Plus, X } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { metadataOf } from '#core/model/field.ts';
import { fieldShape, isOptional } from '#core/model/fieldShape.ts';
import { isShown } from '#core/model/isShown.ts';
import type { z } from '#core/schema.ts';
import { isOption } from '#secrets/replaceInData.ts';
import { referenceTargets } from '../../state/referenceTargets.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import type { EditedField } from './editedField.ts';
import { validate } from './validate.ts';

type Row = Readonly<Record<string, unknown>>;

/** A list of small records, one row of editors each; `editor` shows one field of a row. */
export function RowsField({
  columns,
  editor: Editor,
  ...field
}: EditedField & {
  readonly columns: Readonly<Record<string, z.ZodType>>;
  readonly editor: (field: EditedField) => ReactNode;
}) {
  // Rows with a secret are shown as typed until the focus leaves the list. The design has only their placeholders.
  const [draft, setDraft] = useState<{ readonly rows: readonly Row[]; readonly stored: unknown }>();
  const stored = Array.isArray(field.value) ? (field.value as readonly Row[]) : [];
  const rows = draft && JSON.stringify(draft.stored) === JSON.stringify(stored) ? draft.rows : stored;
  const [problem, setProblem] = useState<string>();
  const storeRows = (next: readonly Row[], typing = false): void => {
    const valid = validate(field.schema, next);
    setProblem(valid.ok ? undefined : valid.error);
    if (valid.ok) setDraft({ rows: next, stored: field.store(valid.value, typing) });
  };
  const fresh = freshRow(field, columns);
  const owner = field.index.get(field.selfId);
  const shown = Object.entries(columns).filter(([, schema]) => !owner || isShown(metadataOf(schema), owner));
  return (
    // The group is no control. It only learns that the focus has left its fields.
    // eslint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <div
      id={field.id}
      role="group"
      aria-label={field.note?.label}
      className="flex flex-col gap-1.5"
      onBlur={({ currentTarget, relatedTarget }) => {
        if (!currentTarget.contains(relatedTarget)) setDraft(undefined);
      }}
    >
      {rows.map((row, at) => (
        <div key={at} className="flex items-start gap-1 rounded-md border border-line p-1.5">
          <div className="grid min-w-0 flex-1 gap-1">
            {shown.map(([key, schema]) => (
              <fieldset
                key={key}
                disabled={key === 'value' && isBlankOption(draft?.rows[at] ?? row)}
                className="min-w-0 disabled:opacity-50"
              >
                <label className="grid gap-0.5 text-xs text-muted">
                  {metadataOf(schema)?.label ?? key}
                  <Editor
                    id={`${field.id}-${at}-${key}`}
                    schema={schema}
                    note={metadataOf(schema)}
                    value={row[key]}
                    index={field.index}
                    selfId={field.selfId}
                    store={(value, typing) => storeRows(rows.with(at, withValue(row, key, value)), typing)}
                  />
                </label>
              </fieldset>
            ))}
          </div>
          {/* The key keeps the focus from passing to the button of the next row. */}
          <IconButton
            key={rows.length}
            icon={X}
            label={`Remove row ${at + 1}`}
            onClick={() => storeRows(rows.toSpliced(at, 1))}
          />
        </div>
      ))}
      <Button disabled={!fresh} onClick={() => fresh && storeRows([...rows, fresh])} className="self-start">
        <Plus aria-hidden="true" size={14} /> Add row
      </Button>
      {problem !== undefined && (
        <p role="alert" className="text-xs font-medium text-bad">
          {problem} The value was not saved.
        </p>
      )}
    </div>
  );
}

/** An option gets its name before its value, because only the name tells that the value is a secret. */
function isBlankOption(row: Row): boolean {
  return isOption(row) && row.name === '' && row.value === '';
}

/** The row with one field changed or removed. */
function withValue(row: Row, key: string, value: unknown): Row {
  return Object.fromEntries(Object.entries({ ...row, [key]: value }).filter(([, kept]) => kept !== undefined));
}

/** A new row with the first allowed value in each required column. Undefined if a required column has no allowed value. */
function freshRow(field: EditedField, columns: Readonly<Record<string, z.ZodType>>): Row | undefined {
  const needed = Object.entries(columns).filter(([, schema]) => !isOptional(schema));
  const entries = needed.map(([key, schema]) => {
    const shape = fieldShape(schema);
    if (shape?.kind === 'reference')
      return [key, referenceTargets(field.index, shape.spec, field.selfId)[0]?.id] as const;
    if (shape?.kind === 'choice') return [key, shape.options[0]] as const;
    return [key, shape?.kind === 'number' ? 0 : ''] as const;
  });
  return entries.some(([, value]) => value === undefined) ? undefined : Object.fromEntries(entries);
}
