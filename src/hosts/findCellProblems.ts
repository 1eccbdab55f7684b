import { claimTypesOf, type Claim } from '#core/claims/claim.ts';
import { findConflicts, type Conflict } from '#core/claims/findConflicts.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { reservedAddressType } from '#core/network/addressAllocation.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { cellValue, type HostTable, type TableCell } from './hostTable.ts';
import type { ElementId } from '#core/model/element.ts';
import { subnetOf, Address } from '#kinds/common/index.ts';

/** A cell that cannot be applied, and the cause as a sentence. */
export interface CellProblem {
  readonly cell: TableCell;
  readonly message: string;
}

/** The duplicates and the addresses outside their subnet that an edit of the table introduces. `after` is its result. */
export function findCellProblems(table: HostTable, after: DesignIndex): CellProblem[] {
  const valueOf = (cell: TableCell): string => cellValue(after.design, cell);
  const isChanged = (cell: TableCell): boolean => valueOf(cell) !== cell.value;
  const cellsOf = groupBy(table.cells, ({ elementId }) => elementId);
  const subnets = new Map(
    table.cells.flatMap((cell) => (cell.network?.role === 'subnet' ? [[cell.network.id, cell]] : [])),
  );

  const duplicate = (cell: TableCell): string | undefined => {
    const conflict = isChanged(cell) ? conflictOf(cell, after) : undefined;
    if (!conflict) return undefined;
    const { other: claim, overlap } = conflict;
    const other = cellsOf.get(claim.element.id)?.find((one) => one !== cell && isClaimOf(one, claim, after));
    const place = other
      ? `in row ${other.rowIndex + 1} (${other.row.title}), column ${other.column.title}`
      : `by ${claim.element.name}`;
    const isSame = overlap === 'same' && conflict.own.text === valueOf(cell);
    return `${valueOf(cell)} ${isSame ? 'is also' : `conflicts with the ${claim.type.namespace.label} ${claim.text}, which is`} used ${place}.`;
  };
  const misplaced = (cell: TableCell): string | undefined => {
    const subnet =
      cell.network?.role === 'host' || cell.network?.role === 'shared'
        ? subnets.get(subnetIdOf(cell, after) ?? cell.network.id)
        : undefined;
    if (!subnet || !parseSubnet(valueOf(subnet))) return undefined;
    const [address, cidr] = [valueOf(cell), valueOf(subnet)];
    if (isChanged(cell)) return whyNotInSubnet(address, cidr);
    const isLeftBehind = isChanged(subnet) && isInSubnet(address, subnet.value) && !isInSubnet(address, cidr);
    return isLeftBehind ? `${cidr} has no free address to replace ${address}. Enter a larger subnet.` : undefined;
  };
  return table.cells.flatMap((cell) => {
    const message = duplicate(cell) ?? misplaced(cell);
    return message === undefined ? [] : [{ cell, message }];
  });
}

function conflictOf(cell: TableCell, index: DesignIndex): Conflict | undefined {
  const element = index.get(cell.elementId);
  if (!element) return undefined;
  const isOfCell = ({ own, other }: Conflict): boolean =>
    isClaimOf(cell, own, index) && (other.element !== element || cell.entry !== undefined);
  return claimTypesOf(index.catalog, element.type).flatMap((type) => findConflicts(element, type, index, isOfCell))[0];
}

function isClaimOf(cell: TableCell, { type, text }: Claim, { design }: DesignIndex): boolean {
  return (
    (type.field ?? type.derivedFrom) === cell.field && (cell.entry === undefined || cellValue(design, cell) === text)
  );
}

function whyNotInSubnet(address: string, cidr: string): string | undefined {
  if (!isInSubnet(address, cidr)) return `${address} is outside the subnet ${cidr}.`;
  const reserved = reservedAddressType(address, cidr);
  return reserved && `${address} is the ${reserved} address of ${cidr}.`;
}

/** The same edit can move a server to a location with another subnet. */
function subnetIdOf({ elementId }: TableCell, index: DesignIndex): ElementId | undefined {
  const address = index.find(Address, elementId);
  return address && subnetOf(address, index)?.id;
}
