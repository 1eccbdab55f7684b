import type { z } from '../schema.ts';
import type { DesignIndex } from './designIndex.ts';
import type { ValueContext, ValueFormat } from './valueFormat.ts';

/** What the inspector shows beside a field: label, help, unit and the manual page that the field comes from. */
export interface FieldMetadata {
  readonly label: string;
  readonly help?: string;
  /** The unit. `bytes` fields are edited as sizes; other units are shown as a suffix. */
  readonly unit?:
    | 'bytes'
    | 'seconds'
    | 'minutes'
    | '0.1 s'
    | 'votes'
    | 'milliseconds'
    | 'MiB'
    | 'KiB/s'
    | 'Mbit/s'
    | '%';
  /** `lines` edits text with line breaks. An `appearance` field has no editor of its own: it is the default of each view's appearance. */
  readonly editor?: 'appearance' | 'lines';
  readonly source?: string;
  /** Normalizes the notation of the text or of each list entry. Applied to typed input, and offered as a fix for loaded values. */
  readonly format?: ValueFormat;
  /** Words for the options of an enum, shown instead of the raw value. */
  readonly options?: Readonly<Record<string, string>>;
  /** The label of an enum that is not set and so uses its default: "Pacemaker (default)". */
  readonly unset?: string;
  /** Describes the default of an empty field if that depends on other fields. Returns an empty string if there is no default. */
  readonly defaultOf?: (context: ValueContext) => string;
  /** Shows the field only while another field of the element has, or does not have, one of the listed values. */
  readonly when?: {
    readonly field: string;
    readonly is?: readonly string[];
    readonly isNot?: readonly string[];
  };
  /** Names another reference field whose element cannot be chosen here. For example, a service's server cannot also be its standby. */
  readonly exceptIn?: string;
  /** The field describes existing hardware or data rather than something to configure, so no fix changes it. */
  readonly fact?: boolean;
  /** Set if the value describes the user's systems, but Quorate makes one up. Its origin is then recorded. */
  readonly example?: {
    /** The value that reaches the hosts, if that is not just the content of the field. */
    readonly read?: (element: never) => unknown;
    /** False if nothing is generated from it. */
    readonly isUsed?: (element: never, index: DesignIndex) => boolean;
  };
  /**
   * What a bundle does with a secret in the field. `entered`: the field reaches the hosts only through files whose placeholders are filled in there.
   * `removed`: no host needs it. By default, a secret blocks the bundle.
   */
  readonly secrets?: 'entered' | 'removed';
  /** True for a rarely changed field, which the inspector collapses under "More". */
  readonly advanced?: boolean;
}

const notes = new WeakMap<z.ZodType, FieldMetadata>();

/** Attaches inspector metadata to a field schema. Call it on the outermost schema of the field. */
export function field<S extends z.ZodType>(schema: S, note: FieldMetadata): S {
  notes.set(schema, note);
  return schema;
}

/** The metadata of a field schema. Undefined for fields that the inspector does not show. */
export function metadataOf(schema: z.ZodType): FieldMetadata | undefined {
  return notes.get(schema);
}
