import type { ElementBase } from '#core/model/element.ts';
import { field, type FieldMetadata } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { z } from '#core/schema.ts';

/** The field `procurement` of hardware. Only the list of what to buy reads it. */
export function procurementField(
  note: Partial<FieldMetadata> = {},
): z.ZodOptional<z.ZodEnum<{ owned: 'owned'; buy: 'buy' }>> {
  return field(z.enum(['owned', 'buy']).optional(), {
    label: 'Procurement',
    options: { owned: 'Already owned', buy: 'To buy' },
    unset: 'To buy (default)',
    advanced: true,
    ...note,
  });
}

export function isOwned(element: ElementBase): boolean {
  return fieldValue(element, 'procurement') === 'owned';
}
