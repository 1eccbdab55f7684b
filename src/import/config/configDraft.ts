import type { NewId } from '#core/edits/edit.ts';
import type { ElementBase, ElementId, ElementType, FieldsOf } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import {
  MAX_MISTAKE_MESSAGE,
  MAX_MISTAKES,
  type ElementOrigin,
  type FileMistake,
  type SourceLine,
} from '#core/model/imported.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { placeholderText } from '#core/model/unknownFields.ts';
import {
  ConfigError,
  ConfigLimitError,
  leaveOut,
  quoted,
  reportTo,
  type Remark,
  type Report,
  type Setting,
} from '#formats/config/source.ts';
import { formatCount, MAX_IMPORTED_ELEMENTS } from '../limits.ts';

export type FieldName<T> = keyof FieldsOf<T> & string;

/** Collects the elements of an import with their source lines. The elements that it returns reflect later changes. */
export interface ConfigDraft {
  /**
   * Adds an element. `unknown` names the fields whose value is a placeholder.
   * @throws ConfigError if a value exceeds the limits of its field.
   */
  add<T extends ElementBase>(
    type: ElementType<T>,
    origin: { readonly name: string; readonly at: SourceLine },
    fields: FieldsOf<T>,
    unknown?: readonly FieldName<T>[],
  ): T;
  /** Sets a field to a value from a file. A value that the field cannot hold is reported, and the field becomes unknown. */
  set<T extends ElementBase>(element: T, field: FieldName<T>, value: unknown, at: SourceLine): void;
  /** Like `set`, with the value of a setting if there is one. */
  take<T extends ElementBase>(
    element: T,
    field: FieldName<T>,
    setting: Setting | undefined,
    read?: (text: string) => unknown,
  ): void;
  /** Sets a list of options. Options that do not fit into the list are reported. */
  setOptions<T extends ElementBase>(
    element: T,
    field: FieldName<T>,
    options: readonly (Setting & { readonly section?: string })[],
  ): void;
  /** Sets a field to a placeholder. */
  assume<T extends ElementBase, F extends FieldName<T>>(element: T, field: F, value: FieldsOf<T>[F]): void;
  markUnknown<T extends ElementBase>(element: T, ...fields: readonly FieldName<T>[]): void;
  /** Records that an edit of these fields would not reach the imported CIB, so that it blocks the bundle. Unknown fields are exempt. */
  pin<T extends ElementBase>(element: T, ...fields: readonly FieldName<T>[]): void;
  /** Records that no imported file mentions the element. While it has unknown fields, no finding names it. */
  markAssumed(element: ElementBase): void;
  setUnmanaged(mount: ElementBase, isUnmanaged: boolean): void;
  isUnknown<T extends ElementBase>(element: T, field: FieldName<T>): boolean;
  /** Records a mistake for a rule made by `defineFileRule`. */
  mistake(element: ElementBase, ruleId: string, at: SourceLine, found: string | Found): void;
  /** Like `mistake`, for a fault that status output shows. */
  fault(element: ElementBase, ruleId: string, at: SourceLine, found: string | Found): void;
  /** Records where the files set the options of the element, and how they differ from its bundle. */
  annotate(element: ElementBase, annotations: Annotations): void;
  /** Stores the imported statements that no field represents. */
  keep(element: ElementBase, statements: unknown): void;
  readonly report: Report;
  lineOf(element: ElementBase): SourceLine;
  all<T extends ElementBase>(type: ElementType<T>): readonly T[];
  get(id: ElementId | undefined): ElementBase | undefined;
  finish(): { readonly elements: readonly ElementBase[]; readonly remarks: readonly Remark[] };
}

interface Found {
  readonly message: string;
  readonly effect?: FileMistake['effect'] | undefined;
}

type Annotations = Pick<ElementOrigin, 'inherited' | 'nested' | 'deviations'>;

interface Entry {
  annotations?: Annotations;
  readonly type: ElementType;
  readonly element: ElementBase;
  readonly at: SourceLine;
  readonly fields: Map<string, SourceLine>;
  readonly unknown: Set<string>;
  readonly mistakes: Map<string, FileMistake>;
  statements?: unknown;
  pinned?: ReadonlySet<string>;
  isAssumed?: true;
  isUnmanaged?: boolean;
}

/** The maximum length of any list of options in a design. */
const MAX_OPTIONS = 100;

export function createConfigDraft(newId: NewId): ConfigDraft {
  const entries = new Map<ElementId, Entry>();
  const byType = new Map<string, ElementBase[]>();
  const remarks: Remark[] = [];
  const report = reportTo(remarks);
  const entryOf = ({ id }: ElementBase): Entry => {
    const entry = entries.get(id);
    if (!entry) throw new Error(`${id} is not part of the draft.`);
    return entry;
  };
  /** Returns the reason if the field cannot hold the value. */
  const assign = (element: ElementBase, field: string, value: unknown, at: SourceLine): string | undefined => {
    const entry = entryOf(element);
    entry.fields.set(field, at);
    if (!fits(entry.type, field, value)) {
      entry.unknown.add(field);
      return `The value is not valid for the field “${labelOf(entry.type, field)}” of ${quoted(element.name)} and was not imported.`;
    }
    if (value === undefined) Reflect.deleteProperty(element, field);
    else Reflect.set(element, field, value);
    entry.unknown.delete(field);
    return undefined;
  };
  const set: ConfigDraft['set'] = (element, field, value, at) => {
    const reason = assign(element, field, value, at);
    if (reason !== undefined) report(at, reason);
  };
  const record = (element: ElementBase, at: Omit<FileMistake, keyof Found>, found: string | Found): void => {
    const { mistakes } = entryOf(element);
    const { message: text, effect }: Found = typeof found === 'string' ? { message: found } : found;
    const message = text.length > MAX_MISTAKE_MESSAGE ? `${text.slice(0, MAX_MISTAKE_MESSAGE - 2)}….` : text;
    if (mistakes.size < MAX_MISTAKES)
      mistakes.set(message, mistakes.get(message) ?? { ...at, message, ...(effect !== undefined && { effect }) });
    else report(at, message);
  };
  return {
    add: <T extends ElementBase>(
      type: ElementType<T>,
      { name, at }: { name: string; at: SourceLine },
      fields: FieldsOf<T>,
      unknown: readonly string[] = [],
    ): T => {
      if (entries.size >= MAX_IMPORTED_ELEMENTS) {
        throw new ConfigLimitError(
          at,
          `The files describe more than the limit of ${formatCount(MAX_IMPORTED_ELEMENTS)} elements.`,
        );
      }
      const given = Object.entries(fields).filter(([, value]) => value !== undefined);
      const [invalid] = given.find(([field, value]) => !fits(type, field, value)) ?? [];
      if (invalid !== undefined)
        throw new ConfigError(at, `The value for the field “${labelOf(type, invalid)}” is too long or out of range.`);
      const base = { id: newId(type.type), type: type.type, name: name.slice(0, MAX_NAME_LENGTH), order: entries.size };
      const element = { ...base, ...Object.fromEntries(given) } as T;
      entries.set(element.id, { type, element, at, fields: new Map(), unknown: new Set(unknown), mistakes: new Map() });
      if (!byType.has(type.type)) byType.set(type.type, []);
      byType.get(type.type)?.push(element);
      return element;
    },
    set,
    take: (element, field, setting, read = (text) => text) => {
      const reason = setting && assign(element, field, read(setting.value), setting.at);
      if (setting && reason !== undefined) leaveOut(report, setting, reason);
    },
    setOptions: (element, field, options) => {
      const { type } = entryOf(element);
      const last = new Map(options.map((option) => [`${option.section} ${option.name}`, option]));
      const rows = [...last.values()].flatMap(({ at, ...row }, index) => {
        if (index < MAX_OPTIONS && fits(type, field, [row])) return [row];
        leaveOut(
          report,
          { at },
          `${quoted(row.name)} does not fit into the field “${labelOf(type, field)}” and was not imported.`,
        );
        return [];
      });
      if (options[0] && rows.length > 0) set(element, field, rows, options[0].at);
    },
    assume: (element, field, value) => {
      Reflect.set(element, field, value);
      entryOf(element).unknown.add(field);
    },
    markUnknown: (element, ...fields) => {
      for (const field of fields) entryOf(element).unknown.add(field);
    },
    pin: (element, ...fields) => {
      entryOf(element).pinned = new Set([...(entryOf(element).pinned ?? []), ...fields]);
    },
    markAssumed: (element) => {
      entryOf(element).isAssumed = true;
    },
    setUnmanaged: (mount, isUnmanaged) => {
      entryOf(mount).isUnmanaged = isUnmanaged;
    },
    isUnknown: (element, field) => entryOf(element).unknown.has(field),
    mistake: (element, ruleId, at, found) => record(element, { ...at, ruleId }, found),
    fault: (element, ruleId, at, found) => record(element, { ...at, ruleId, isStatus: true }, found),
    annotate: (element, annotations) => {
      const given = Object.entries(annotations).filter(([, list]) => list.length > 0);
      entryOf(element).annotations = { ...entryOf(element).annotations, ...Object.fromEntries(given) };
    },
    keep: (element, statements) => void (entryOf(element).statements = statements),
    report,
    all: <T extends ElementBase>({ type }: ElementType<T>) => (byType.get(type) ?? []) as T[],
    lineOf: (element) => entryOf(element).at,
    get: (id) => (id === undefined ? undefined : entries.get(id)?.element),
    finish: () => ({ elements: [...entries.values()].map(withOrigin), remarks }),
  };
}

function fits(type: ElementType, field: string, value: unknown): boolean {
  return type.fields[field]?.safeParse(value).success === true;
}

function labelOf(type: ElementType, field: string): string {
  const schema = type.fields[field];
  return (schema && metadataOf(schema)?.label) ?? field;
}

function withOrigin({
  statements,
  element,
  at,
  fields,
  unknown,
  mistakes,
  isAssumed,
  isUnmanaged,
  annotations,
  pinned,
}: Entry): ElementBase {
  const others = [...fields].filter(([, line]) => line.file !== at.file || line.line !== at.line);
  const valuesOf = (names: readonly string[]): Record<string, string> =>
    Object.fromEntries(names.map((field) => [field, placeholderText(fieldValue(element, field))]));
  return {
    ...element,
    imported: {
      ...at,
      ...(others.length > 0 && { fields: Object.fromEntries(others) }),
      ...(unknown.size > 0 && { unknown: valuesOf([...unknown]) }),
      ...(pinned && { pinned: valuesOf([...pinned].filter((field) => !unknown.has(field))) }),
      ...(isUnmanaged !== undefined && { isUnmanaged }),
      ...(isAssumed && { isAssumed }),
      ...annotations,
      ...(statements !== undefined && { statements }),
      ...(mistakes.size > 0 && { mistakes: [...mistakes.values()] }),
    },
  };
}
