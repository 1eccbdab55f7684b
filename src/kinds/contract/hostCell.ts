import type { Edit } from '#core/edits/edit.ts';
import type { EditBuilder } from '#core/edits/editBuilder.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementCatalog, ElementId } from '#core/model/element.ts';

/** A row or a column of the host table. Cells with the same key share it. */
export interface HostAxis {
  readonly key: string;
  readonly title: string;
  /** Lower ranks come first; equal ranks keep the order of their cells. */
  readonly rank: number;
}

export interface HostColumn extends HostAxis {
  /** Other titles that a pasted header row may use for this column. */
  readonly aliases?: readonly string[];
}

/** The syntax of a cell's text. */
export interface CellSyntax {
  /** The expected syntax for messages, with its article: "an IP address". */
  readonly expected: string;
  test(text: string): boolean;
}

/** Reads and writes cells whose text is not stored as it is, such as sizes, or depends on other cells, such as the name of a rack. */
export interface JointCodec {
  read(design: Design): string;
  /** Why a text is invalid. Undefined if it is valid. */
  whyNot(text: string): string | undefined;
  /** The edit that stores the texts of all changed cells that share this function. */
  readonly writeAll: (catalog: ElementCatalog, texts: readonly (readonly [HostCell, string])[]) => Edit;
}

/** A column that a spreadsheet can have before the design does. */
export interface AddableColumn extends HostColumn {
  /** Adds what a server needs for a cell in this column. Returns the column's key, if that changes. */
  add(builder: EditBuilder, serverId: ElementId): string | void;
}

/**
 * How a cell relates to a network: it holds the `subnet`, the address of a `host`, a `shared` address such as a virtual IP, or
 * a `routed` address, which is in the subnet now but does not have to be.
 */
export type NetworkRole = 'subnet' | 'host' | 'shared' | 'routed';

/** A value in the host table, such as a hostname or IP address. If a row has several cells for one column, the table adds numbered columns. */
export interface HostCell {
  readonly elementId: ElementId;
  readonly field: string;
  /** The position of the text, if the field is a list. */
  readonly entry?: number;
  readonly row: HostAxis;
  readonly column: HostColumn;
  readonly syntax: CellSyntax | JointCodec;
  readonly network?: { readonly id: ElementId; readonly role: NetworkRole } | undefined;
  /** True if the value looks like a default of new elements. It applies only if the origin of the value is not recorded. */
  readonly isDefault: boolean;
}
