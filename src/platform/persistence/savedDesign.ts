import { readRecord } from '../readRecord.ts';

/** A design as it is stored in the browser. Every write from any tab increments the revision. */
export interface SavedDesign {
  readonly id: string;
  /** The title, so that designs can be listed without parsing them. */
  readonly title: string;
  readonly text: string;
  readonly revision: number;
  /** When it was written, in milliseconds since 1970. */
  readonly at: number;
  /** Which edit of an open design this is. */
  readonly stamp?: Stamp;
  /** When it was moved to the trash, if it is there. */
  readonly deletedAt?: number;
}

/** Orders the edits of one page. Revisions cannot, because a page may close before it learns which one its write has produced. */
export interface Stamp {
  /** The id of one load of the app. */
  readonly page: string;
  readonly serial: number;
}

/** The baseline for showing changes: the design as last saved to a file, opened or created, and which of these events it was. */
export interface SavedBase {
  readonly text: string;
  readonly since: string;
}

/** Validates a stored record, which another version or program on the same origin may have written. Undefined if it is invalid. */
export function asSaved(value: unknown): SavedDesign | undefined {
  const design = readRecord(value, { id: 'string', title: 'string', text: 'string', revision: 'number', at: 'number' });
  if (!design) return undefined;
  const stamp = readRecord((value as SavedDesign).stamp, { page: 'string', serial: 'number' });
  return { ...design, ...(stamp && { stamp }), ...readRecord(value, { deletedAt: 'number' }) };
}

/** Like `asSaved`, for a baseline. */
export function asSavedBaseline(value: unknown): SavedBase | undefined {
  return readRecord(value, { text: 'string', since: 'string' });
}
