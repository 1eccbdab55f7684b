import type { FieldMetadata } from '#core/model/field.ts';
import { fieldShape, isOptional } from '#core/model/fieldShape.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { readNumber, type DecimalSeparator } from '#core/model/readNumber.ts';
import type { ReferenceSpec } from '#core/model/reference.ts';
import { parseSize, printSize } from '#core/model/size.ts';
import { normalizeValue } from '#core/model/valueFormat.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { referenceCandidates, referenceTargets } from '../../state/referenceTargets.ts';
import { VirtualRows } from '../../ui/VirtualRows.tsx';
import { LinesField } from './LinesField.tsx';
import type { EditedField } from './editedField.ts';
import { RowsField } from './RowsField.tsx';
import { TargetSelect } from './TargetSelect.tsx';
import { INPUT_CLASSES, TextBox } from './TextBox.tsx';
import { validate } from './validate.ts';

const BINARY = { base: 1024, units: ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'] } as const;
const DECIMAL = { base: 1000, units: ['B', 'kB', 'MB', 'GB', 'TB', 'PB'] } as const;

/**
 * The size in the other unit system: "≈ 1.65 TB" for "1.5 TiB", "≈ 1.82 TiB" for "2 TB". Vendors use decimal units and tools use
 * binary ones. Undefined if both read the same.
 */
export function formatInOtherUnits(bytes: number, mark: DecimalSeparator): string | undefined {
  const { base, units } = printSize(bytes).endsWith('iB') ? DECIMAL : BINARY;
  if (bytes < base) return undefined;
  const power = units.findLastIndex((_, at) => bytes >= base ** at);
  const amount = bytes / base ** power;
  const said = amount < 100 ? Number(amount.toPrecision(3)) : Math.round(amount);
  return `${said === amount ? '=' : '≈'} ${String(said).replace('.', mark)} ${units[power]}`;
}

/** The placeholder value of a dropdown when the selected elements have different values. No field can have this value. */
const MIXED = '\u0000';

/** The disabled option that indicates mixed values. */
function MixedOption({ placeholder }: { readonly placeholder: string | undefined }) {
  if (placeholder === undefined) return null;
  return (
    <option value={MIXED} disabled hidden>
      {placeholder}
    </option>
  );
}

const MARK = decimalSeparator();

/** The editor that fits the field's schema. */
export function FieldEditor(field: EditedField) {
  if (field.note?.editor === 'lines') return <LinesField {...field} />;
  const shape = fieldShape(field.schema);
  switch (shape?.kind) {
    case 'choice':
      return <SelectField {...field} options={shape.options} />;
    case 'reference':
      return <ReferenceField {...field} spec={shape.spec} />;
    case 'reference list':
      return <ReferenceListField {...field} spec={shape.spec} />;
    case 'rows':
      return <RowsField {...field} columns={shape.columns} editor={FieldEditor} />;
    case 'switch':
      return (
        // An empty label that enlarges the touch target. The text is beside the field.
        <label className="inline-flex min-h-7 items-center">
          <input
            id={field.id}
            type="checkbox"
            aria-label={field.note?.label}
            checked={field.value === true}
            onChange={(event) => field.store(event.target.checked, false)}
          />
        </label>
      );
    case 'number':
    case 'text':
    case 'text list':
      return <TypedBox {...field} kind={shape.kind} />;
    case undefined:
      return <span className="text-muted">{JSON.stringify(field.value)}</span>;
  }
}

function TypedBox({ kind, ...field }: EditedField & { readonly kind: 'number' | 'text' | 'text list' }) {
  const unit = field.note?.unit;
  const element = field.index.get(field.selfId);
  const normalize = (text: string): string =>
    element ? normalizeValue(text, field.note?.format, { element, index: field.index }).text : text;
  const read = (text: string): Result<unknown, string> => {
    if (text.trim() === '' && isOptional(field.schema)) return succeed(undefined);
    if (kind === 'text') return succeed(normalize(text));
    if (kind === 'text list') return succeed((text.match(/[^\s,]+/g) ?? []).map(normalize));
    if (unit === 'bytes') return parseSize(text, MARK);
    const number = readNumber(unit === '%' ? text.replace(/\s*%\s*$/, '').replace(/[.,]/, MARK) : text, MARK);
    return !number.ok || unit === '%' || Number.isInteger(number.value) ? number : fail('Enter a whole number.');
  };
  const accept = (text: string): Result<string, string> => {
    const raw = read(text);
    if (!raw.ok) return raw;
    const valid = validate(field.schema, raw.value, (limit) => written(limit, unit));
    if (!valid.ok) return valid;
    return succeed(written(field.store(valid.value, true) ?? valid.value, unit));
  };
  return (
    <TextBox
      id={field.id}
      stored={written(field.value, unit)}
      placeholder={field.placeholder}
      accept={accept}
      describedBy={field.describedBy}
      suffix={unit === 'bytes' ? undefined : unit}
      understood={
        unit === 'bytes' && typeof field.value === 'number' ? formatInOtherUnits(field.value, MARK) : undefined
      }
      problem={field.problem}
      numeric={kind === 'number' && unit !== 'bytes' && unit !== '%'}
    />
  );
}

function written(value: unknown, unit: FieldMetadata['unit']): string {
  if (typeof value === 'number') return unit === 'bytes' ? printSize(value, MARK) : String(value).replace('.', MARK);
  if (Array.isArray(value)) return value.join(', ');
  return typeof value === 'string' ? value : '';
}

function SelectField({ options, ...field }: EditedField & { readonly options: readonly string[] }) {
  return (
    <select
      id={field.id}
      className={INPUT_CLASSES}
      value={field.placeholder !== undefined ? MIXED : typeof field.value === 'string' ? field.value : ''}
      aria-describedby={field.describedBy}
      onChange={(event) => field.store(event.target.value || undefined, false)}
    >
      <MixedOption placeholder={field.placeholder} />
      {isOptional(field.schema) && <option value="">{field.note?.unset ?? 'not set'}</option>}
      {options.map((option) => (
        <option key={option} value={option}>
          {field.note?.options?.[option] ?? option}
        </option>
      ))}
    </select>
  );
}

/** A dropdown of the elements that a reference field may point to. */
function ReferenceField({ spec, ...field }: EditedField & { readonly spec: ReferenceSpec }) {
  return (
    <TargetSelect
      index={field.index}
      elements={referenceCandidates(field.index, spec, field.selfId)}
      id={field.id}
      className={INPUT_CLASSES}
      value={field.placeholder !== undefined ? MIXED : typeof field.value === 'string' ? field.value : ''}
      aria-describedby={field.describedBy}
      onChange={(event) => field.store(event.target.value || undefined, false)}
    >
      <MixedOption placeholder={field.placeholder} />
      {isOptional(field.schema) && <option value="">none</option>}
    </TargetSelect>
  );
}

type Listed = Pick<EditedField, 'index' | 'selfId' | 'note' | 'value'>;

function listOptions({ index, selfId, note, value }: Listed, spec: ReferenceSpec): ReturnType<typeof referenceTargets> {
  const self = index.get(selfId);
  const other = self && note?.exceptIn !== undefined ? fieldValue(self, note.exceptIn) : undefined;
  return referenceTargets(index, spec, selfId).filter(
    ({ id }) => id !== other || (Array.isArray(value) && value.includes(id)),
  );
}

/** False for a field that the appearance covers, and for one that refers to elements while the design has none to choose. */
export function isOffered(field: Listed & Pick<EditedField, 'schema'>): boolean {
  const shape = fieldShape(field.schema);
  if (shape?.kind === 'reference list') return listOptions(field, shape.spec).length > 0;
  if (shape?.kind !== 'reference' || field.value !== undefined) return field.note?.editor !== 'appearance';
  return referenceCandidates(field.index, shape.spec, field.selfId).length > 0;
}

/** A list of checkboxes. Checked items keep their order, and new ones are appended. */
function ReferenceListField({ spec, ...field }: EditedField & { readonly spec: ReferenceSpec }) {
  const chosen = Array.isArray(field.value) ? (field.value as readonly string[]) : [];
  const targets = listOptions(field, spec);
  if (targets.length === 0) return <p className="py-1 text-sm text-muted">No options are available yet.</p>;
  return (
    <div
      id={field.id}
      role="group"
      aria-label={field.note?.label}
      aria-describedby={field.describedBy}
      className="max-h-44 overflow-y-auto rounded-md border border-line px-2 py-1"
    >
      <VirtualRows keys={targets.map(({ id }) => id)} rowHeight={26} fullUpTo={50}>
        {(at) => {
          const target = targets[at];
          return (
            target && (
              <label className="flex min-h-6.5 items-center gap-2 py-0.5 text-sm max-lg:min-h-9">
                <input
                  type="checkbox"
                  checked={chosen.includes(target.id)}
                  onChange={(event) =>
                    field.store(
                      event.target.checked ? [...chosen, target.id] : chosen.filter((id) => id !== target.id),
                      false,
                    )
                  }
                />
                <span className="min-w-0 truncate">{target.label}</span>
              </label>
            )
          );
        }}
      </VirtualRows>
    </div>
  );
}

export function decimalSeparator(locale?: string): DecimalSeparator {
  // Use Latin digits in every locale, as the rest of the page does.
  return new Intl.NumberFormat(locale, { numberingSystem: 'latn' }).format(0.5).includes(',') ? ',' : '.';
}
