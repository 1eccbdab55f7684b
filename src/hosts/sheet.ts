/** The targets of a column besides the columns of the host table. */
export const ROW_TITLE = 'row title';
export const IGNORED = 'ignored';
export const NOTE = 'note';
export const OS = 'os';
export const NETMASK = 'netmask';
export const SUBNETS = 'subnets';

/** The units that the user can choose for a column of sizes that has none. */
export const SIZE_UNITS = ['MB', 'GB', 'TB', 'MiB', 'GiB', 'TiB'] as const;

/** The key of a column's unit among the choices of the user, which are otherwise keyed by title. */
export function unitChoiceOf(title: string): string {
  return `unit\n${title}`;
}

export interface SheetRow {
  /** Counts from 1, as the spreadsheet does. */
  readonly line: number;
  readonly values: readonly string[];
}

export interface Sheet {
  /** Undefined if the sheet has no header row. */
  readonly titles: readonly string[] | undefined;
  readonly rows: readonly SheetRow[];
}

/** How a column of a sheet is read. */
export interface SheetColumn {
  /** Unique in its sheet. */
  readonly title: string;
  /** The key of a column of the host table, or one of the targets above. */
  readonly target: string;
  /** What decided the target: the user's choice, the whole title, or a guess from words and values. */
  readonly basis: 'choice' | 'title' | 'guess';
}

/** A value of a sheet, and where it goes. */
export interface SheetValue {
  /** The position of its column in the sheet. */
  readonly at: number;
  /** Undefined beyond the last column of the table. */
  readonly target: string | undefined;
  /** Tells apart the new networks that have the same target. */
  readonly subnet?: string | undefined;
  readonly text: string;
}

export interface PlacedRow {
  readonly line: number;
  readonly values: readonly SheetValue[];
}

/** The text of a row for a target; empty if it has none. */
export function textFor({ values }: PlacedRow, wanted: string): string {
  return values.find(({ target }) => target === wanted)?.text ?? '';
}
