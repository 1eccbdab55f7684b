import type { z } from '../schema.ts';
import type { ValueContext, ValueFormat } from './valueFormat.ts';

/** What the inspector shows beside a field: label, help, unit and the manual page that the field comes from. */
export interface FieldMetadata {
  readonly label: string;
  readonly help?: string;
  /** `bytes` fields are edited as sizes; the others are shown as a suffix. */
  readonly unit?: 'bytes' | 'seconds' | '0.1 s' | 'votes' | 'milliseconds' | 'MiB' | 'KiB/s' | 'Mbit/s';
  readonly source?: string;
  /** The standard notation of its text, or of each entry: applied to what is typed, and offered as a fix for what is loaded. */
  readonly format?: ValueFormat;
  /** Words for the options of an enum, shown instead of the raw value. */
  readonly options?: Readonly<Record<string, string>>;
  /** Word for an enum that is not set, which means a default: "Pacemaker (default)". */
  readonly unset?: string;
  /** What applies while the field is empty, if that depends on other fields. Empty if nothing does. */
  readonly defaultOf?: (context: ValueContext) => string;
  /** Shown only while another field of the same element has one of these values, or none of those. */
  readonly when?: {
    readonly field: string;
    readonly is?: readonly string[];
    readonly isNot?: readonly string[];
  };
  /** The field whose target makes no sense here, too: where it is cannot be where it moves to. */
  readonly exceptIn?: string;
  /** Told about the world (what a machine has, what lies on it), not meant to be built: no fix rewrites it. */
  readonly fact?: boolean;
  /**
   * No two elements may share it, in the whole design, under one parent, or where another field is the same: a copy gets a
   * value of its own, or none if none can be made up.
   */
  readonly own?: 'design' | 'parent' | { readonly where: string };
  /** Rarely changed: folded away under "More". */
  readonly advanced?: boolean;
}

const notes = new WeakMap<z.ZodType, FieldMetadata>();

/** Attaches the inspector's note to a field schema; call it on the outermost schema of the field. */
export function field<S extends z.ZodType>(schema: S, note: FieldMetadata): S {
  notes.set(schema, note);
  return schema;
}

/** The note of a field schema, or undefined for fields that the inspector does not show. */
export function metadataOf(schema: z.ZodType): FieldMetadata | undefined {
  return notes.get(schema);
}
