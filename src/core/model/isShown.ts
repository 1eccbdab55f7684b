import type { ElementBase } from './element.ts';
import type { FieldMetadata } from './field.ts';
import { fieldValue } from './fieldValue.ts';

/** Whether the inspector shows a field. Some fields apply only if another field has certain values. */
export function isShown(note: FieldMetadata | undefined, element: ElementBase): boolean {
  const when = note?.when;
  if (when === undefined) return true;
  const value = String(fieldValue(element, when.field));
  return (when.is?.includes(value) ?? true) && when.isNot?.includes(value) !== true;
}
