import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { FieldMetadata } from '#core/model/field.ts';
import type { z } from '#core/schema.ts';

/** The field being edited. `store` writes a validated value to the design. */
export interface EditedField {
  readonly id: string;
  readonly schema: z.ZodType;
  readonly note: FieldMetadata | undefined;
  readonly value: unknown;
  readonly index: DesignIndex;
  readonly selfId: ElementId;
  readonly describedBy?: string | undefined;
  /** Shown if several elements with different values are being edited. */
  readonly placeholder?: string | undefined;
  /** Why the value conflicts with others, although it is valid by itself. */
  readonly problem?: string | undefined;
  /** Returns the value with its placeholders, if secrets were replaced in it. */
  store(value: unknown, typing: boolean): unknown;
}
