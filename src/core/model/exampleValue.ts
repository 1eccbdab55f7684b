import type { ElementId } from './element.ts';

/** A value that Quorate has made up, and that the user has neither typed nor confirmed. */
export interface ExampleValue {
  readonly elementId: ElementId;
  readonly field: string;
  /** What has the value: "alice", "Data Disk of alice". */
  readonly owner: string;
  /** The label of the field. */
  readonly label: string;
  readonly value: string;
}

/** "1 example value", "3 example values". */
export function formatExampleCount({ length }: readonly unknown[]): string {
  return length === 1 ? '1 example value' : `${length} example values`;
}
