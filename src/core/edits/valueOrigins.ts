import { memoize } from '../lazy.ts';
import { changedElements } from '../model/changedElements.ts';
import type { Design } from '../model/design.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId, ElementType } from '../model/element.ts';
import { metadataOf, type FieldMetadata } from '../model/field.ts';
import { fieldValue } from '../model/fieldValue.ts';
import { isShown } from '../model/isShown.ts';
import { hasPlaceholder } from '../model/unknownFields.ts';
import { putElements } from './edit.ts';

/** The fields for which Quorate makes up values, with their metadata. */
export const exampleFields = memoize((type: ElementType): readonly (readonly [string, FieldMetadata])[] =>
  Object.entries(type.fields).flatMap(([field, schema]) => {
    const note = metadataOf(schema);
    return note?.example ? [[field, note] as const] : [];
  }),
);

/** The value of such a field as it reaches the hosts. Undefined if it is empty. */
export function effectiveValue(
  element: ElementBase,
  field: string,
  { example }: FieldMetadata,
): string | number | undefined {
  const value = example?.read ? example.read(element as never) : fieldValue(element, field);
  return (Array.isArray(value) ? value.join(', ') : (value as string | number | undefined)) || undefined;
}

/** Where a value came from. Undefined if the design does not record it, as in files of earlier releases. */
export function valueOriginOf(
  element: ElementBase,
  field: string,
  note: FieldMetadata,
): 'entered' | 'imported' | 'example' | 'unknown' | undefined {
  if (hasPlaceholder(element, field)) return 'unknown';
  const stored = element.valueOrigins?.[field];
  // A value that differs from its example was changed in the file.
  if (stored) return stored === `example:${effectiveValue(element, field, note)}` ? 'example' : 'entered';
  return element.imported && element.imported.unknown?.[field] === undefined ? 'imported' : undefined;
}

/** The element with the selected values marked as examples. By default, these are all that Quorate can make up. */
export function withExamples(
  catalog: ElementCatalog,
  element: ElementBase,
  isInvented: (value: string | number, field: string, note: FieldMetadata) => boolean = () => true,
): ElementBase {
  const type = catalog.get(element.type);
  const marks = (type ? exampleFields(type) : []).flatMap(([field, note]) => {
    const example = effectiveValue(element, field, note);
    const isNew =
      example !== undefined && valueOriginOf(element, field, note) !== 'example' && isInvented(example, field, note);
    return isNew ? [[field, `example:${example}`] as const] : [];
  });
  return marks.length === 0
    ? element
    : { ...element, valueOrigins: { ...element.valueOrigins, ...Object.fromEntries(marks) } };
}

/** The element with the values in which it differs from `old` marked as examples, unless the same edit has marked them as entered. */
export function withChangesMarked(
  catalog: ElementCatalog,
  element: ElementBase,
  old: ElementBase | undefined,
): ElementBase {
  return withExamples(catalog, element, (value, field, note) => {
    const isHandedOver = element.valueOrigins?.[field] === 'entered' && old?.valueOrigins?.[field] !== 'entered';
    return !isHandedOver && (!old || value !== effectiveValue(old, field, note));
  });
}

/**
 * Marks the values that an edit has set as examples. What the user typed is then marked by `markEntered`. With `keep`, added elements stay as they
 * are, because they may be pasted or restored.
 */
export function markInvented(catalog: ElementCatalog, before: Design, after: Design, added: 'mark' | 'keep'): Design {
  return putElements(
    after,
    markedVersions(catalog, before, changedElements(before.elements, after.elements).added, added),
  );
}

/** The changed elements that `markInvented` would mark, with their marks. */
export function markedVersions(
  catalog: ElementCatalog,
  before: Design,
  changed: readonly ElementBase[],
  added: 'mark' | 'keep',
): readonly ElementBase[] {
  return changed.flatMap((element) => {
    const old = Object.hasOwn(before.elements, element.id) ? before.elements[element.id] : undefined;
    const now = old || added === 'mark' ? withChangesMarked(catalog, element, old) : element;
    return now === element ? [] : now;
  });
}

export interface FieldPlace {
  readonly elementId: ElementId;
  readonly field: string;
}

/** Records that the user has typed or confirmed the values, if they could be examples or could follow a rename. */
export function markEntered(catalog: ElementCatalog, design: Design, places: readonly FieldPlace[]): Design {
  const marked = new Map<ElementId, ElementBase>();
  for (const { elementId, field } of places) {
    const element = marked.get(elementId) ?? design.elements[elementId];
    const schema = element && catalog.get(element.type)?.fields[field];
    if (
      !schema ||
      !(metadataOf(schema)?.example || field.endsWith('Name')) ||
      element.valueOrigins?.[field] === 'entered'
    )
      continue;
    marked.set(elementId, { ...element, valueOrigins: { ...element.valueOrigins, [field]: 'entered' } });
  }
  return putElements(design, [...marked.values()]);
}

/** False if nothing is generated from the field, so that an example value does no harm. */
export function isUsedField(element: ElementBase, note: FieldMetadata, index: DesignIndex): boolean {
  return isShown(note, element) && note.example?.isUsed?.(element as never, index) !== false;
}
