import { waiverKey, type Design } from './design.ts';
import type { DesignIndex } from './designIndex.ts';
import type { ElementBase } from './element.ts';
import { fieldValue } from './fieldValue.ts';

/** The rule that lists the unknown fields of an element. Waiving it accepts their placeholders. */
export const UNKNOWN_VALUE_RULE = 'common/value-not-imported';

/** Whether a finding asks for a value that is not entered or not imported. The app lists and counts these separately. */
export function isToDo({
  ruleId,
  waived,
  isMissingValue,
}: {
  readonly ruleId: string;
  readonly waived?: string;
  readonly isMissingValue?: true;
}): boolean {
  return (ruleId === UNKNOWN_VALUE_RULE || isMissingValue === true) && waived === undefined;
}

/** The form in which a placeholder is recorded. */
export function placeholderText(value: unknown): string {
  return JSON.stringify(value ?? null);
}

/** The fields that the imported files do not specify and that still have their placeholder. */
export function placeholderFields(element: ElementBase): readonly string[] {
  return Object.entries(element.imported?.unknown ?? {}).flatMap(([name, text]) =>
    placeholderText(fieldValue(element, name)) === text ? [name] : [],
  );
}

/** Like `placeholderFields`, but empty if the author has accepted the placeholders. */
export function unknownFields(element: ElementBase, { waivers }: Pick<Design, 'waivers'>): readonly string[] {
  const fields = placeholderFields(element);
  return fields.length > 0 && Object.hasOwn(waivers, waiverKey(UNKNOWN_VALUE_RULE, element.id)) ? [] : fields;
}

/** Whether a field still has its placeholder, accepted or not. */
export function hasPlaceholder(element: ElementBase, field: string): boolean {
  return element.imported?.unknown?.[field] === placeholderText(fieldValue(element, field));
}

/** The element with other values. Those of its fields that had a placeholder remain unknown. */
export function withPlaceholders(element: ElementBase, values: Readonly<Record<string, unknown>>): ElementBase {
  const fields = Object.entries({ ...element, ...values }).filter(([, value]) => value !== undefined);
  const changed = Object.fromEntries(fields) as unknown as ElementBase;
  const unknown = placeholderFields(element).map((name) => [name, placeholderText(fieldValue(changed, name))] as const);
  return element.imported
    ? { ...changed, imported: { ...element.imported, unknown: Object.fromEntries(unknown) } }
    : changed;
}

/** The elements that have unknown fields. Each of them blocks the bundle. */
export function incompleteElements(index: DesignIndex): readonly ElementBase[] {
  const { design } = index;
  return design.imported ? index.elements.filter((element) => unknownFields(element, design).length > 0) : [];
}

/** True for an element that the import assumed, until its values are entered or accepted. */
export function isAssumed(element: ElementBase, design: Pick<Design, 'waivers'>): boolean {
  return element.imported?.isAssumed === true && unknownFields(element, design).length > 0;
}
