import { z } from '../schema.ts';
import { EFFECTS, type AppliedEffect } from './defect.ts';

/** A line of an imported configuration file. Its text has no secrets. */
export interface SourceLine {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** A mistake in an imported file that the design cannot express, such as a missing constraint. */
export interface FileMistake extends SourceLine {
  readonly ruleId: string;
  readonly message: string;
  /** Present for a fault in status output. It is not configuration, so comparisons and plans ignore it. */
  readonly isStatus?: true;
  /** What the import found it to do, or null for nothing. Without it, the rule decides. */
  readonly effect?: AppliedEffect | null;
}

/** Ends the message of a fault that is gone in a later status. */
export const SUPERSEDED = ' A later status does not show this.';

/** A setting that has another value in the imported files than in the bundle of the design. */
export interface Deviation extends SourceLine {
  readonly name: string;
  readonly value: string;
  /** False if it counts only in a comparison with other files. */
  readonly isUnusual: boolean;
}

/** The line that an element was imported from, and what else the import recorded about it. */
export interface ElementOrigin extends SourceLine {
  /** The source line of each individual field, by field name. */
  readonly fields?: Readonly<Record<string, SourceLine>>;
  /** The fields that the files do not specify, each with the JSON text of its placeholder. */
  readonly unknown?: Readonly<Record<string, string>>;
  /** The fields whose edits the imported configuration of the cluster cannot take, each with the JSON text of its value. */
  readonly pinned?: Readonly<Record<string, string>>;
  /** True if no imported file mentions the element, but it must exist, such as the path to a shared disk. */
  readonly isAssumed?: true;
  /** For a mount without a source: whether the host mounts it by itself, so that generated files leave it alone. */
  readonly isUnmanaged?: boolean;
  /** Only while a plan is made: the unknown fields whose values the user has never seen. */
  readonly standIns?: readonly string[];
  readonly mistakes?: readonly FileMistake[];
  /** The options that a section for several elements sets, such as DRBD's `common`. They apply where the element has no value. */
  readonly inherited?: readonly string[];
  /** The options that a section for a part of the element sets, such as a DRBD connection. They override those of the element. */
  readonly nested?: readonly string[];
  readonly deviations?: readonly Deviation[];
  /** The imported statements that the element keeps, in the form that its type declares. */
  readonly statements?: unknown;
}

/** A value in the imported statements of an element. */
export interface ImportedOption {
  readonly owner: string;
  readonly option: { readonly name: string; readonly value: string };
  readonly at: Pick<SourceLine, 'file' | 'line'> | undefined;
  /** False for a value that is expected to be harmless, or that is also stored in a regular field. */
  readonly isFreeText: boolean;
}

export interface DesignOrigin {
  /** Each format that was read, also as `format@host` where the host is known. */
  readonly sources: readonly string[];
  /** Present until the target OS is chosen. */
  readonly targetOsUnknown?: true;
  /** Present if the clusters keep their imported statements. */
  readonly keepsStatements?: true;
}

/** The mistakes in the configuration of an element, without the faults in status output. */
export function configurationMistakes(origin: ElementOrigin | undefined): readonly FileMistake[] {
  return (origin?.mistakes ?? []).filter(({ isStatus }) => !isStatus);
}

/** The rule for a file that was given, but whose current content the design lacks. */
export const FILE_NOT_IMPORTED = 'common/file-not-imported';

export const MAX_SOURCE_TEXT = 300;
export const MAX_DEVIATIONS = 500;
export const MAX_MISTAKES = 100;
export const MAX_MISTAKE_MESSAGE = 1_000;

const sourceLine = {
  file: z.string().max(MAX_SOURCE_TEXT),
  line: z.int().min(1),
  text: z.string().max(MAX_SOURCE_TEXT),
};
const fieldName = z.string().regex(/^[a-z]\w{0,40}$/);

export const elementOriginSchema = z.strictObject({
  ...sourceLine,
  fields: z.record(fieldName, z.strictObject(sourceLine)).exactOptional(),
  unknown: z.record(fieldName, z.string()).exactOptional(),
  pinned: z.record(fieldName, z.string()).exactOptional(),
  isAssumed: z.literal(true).exactOptional(),
  isUnmanaged: z.boolean().exactOptional(),
  inherited: z.array(z.string().max(MAX_SOURCE_TEXT)).exactOptional(),
  nested: z.array(z.string().max(MAX_SOURCE_TEXT)).exactOptional(),
  deviations: z
    .array(z.strictObject({ ...sourceLine, name: sourceLine.text, value: sourceLine.text, isUnusual: z.boolean() }))
    .max(MAX_DEVIATIONS)
    .exactOptional(),
  mistakes: z
    .array(
      z.strictObject({
        ...sourceLine,
        ruleId: z.string().max(120),
        message: z.string().max(MAX_MISTAKE_MESSAGE),
        isStatus: z.literal(true).exactOptional(),
        effect: z
          .strictObject({ type: z.enum(EFFECTS), elementIds: z.array(z.string()) })
          .nullable()
          .exactOptional(),
      }),
    )
    .max(MAX_MISTAKES)
    .exactOptional(),
});

export const designOriginSchema = z.strictObject({
  sources: z.array(z.string().max(400)),
  targetOsUnknown: z.literal(true).exactOptional(),
  keepsStatements: z.literal(true).exactOptional(),
});
