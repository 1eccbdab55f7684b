import { readRecord } from '../readRecord.ts';

/** A design as it lies in the browser. Revisions rise with every write, from whichever tab it came. */
export interface SavedDesign {
  readonly id: string;
  /** The title, so that a list needs to open no design. */
  readonly title: string;
  readonly text: string;
  readonly revision: number;
  /** When it was written, in milliseconds since 1970. */
  readonly at: number;
}

/** A design as it was when it was last saved to a file, opened or begun, and which of them that was. */
export interface SavedBase {
  readonly text: string;
  readonly since: string;
}

/** Storage can hold anything: other versions, other programs on the same origin. Undefined for what is no kept design. */
export function asSaved(value: unknown): SavedDesign | undefined {
  return readRecord(value, { id: 'string', title: 'string', text: 'string', revision: 'number', at: 'number' });
}

/** The same for a base. */
export function asBase(value: unknown): SavedBase | undefined {
  return readRecord(value, { text: 'string', since: 'string' });
}
