import { groupBy } from '#core/model/groupBy.ts';
import { reservedAddressType } from '#core/network/addressAllocation.ts';
import { isInSubnet, parseIp, parseSubnet, subnetAround } from '#core/network/subnet.ts';
import type { CellChanges, HostTable, TableCell } from './hostTable.ts';

/** A new subnet that makes room for the addresses entered in a network. */
export interface SubnetProposal {
  readonly cell: TableCell;
  readonly cidr: string;
  /** True if the addresses leave no doubt: they state their prefix length, or all hosts move to one subnet of the old size. */
  readonly isCertain: boolean;
  /** Set if the prefix length was entered, and is not a guess. */
  readonly isStated?: true;
}

/** Addresses that need a subnet of more than this many host bits are more likely a typo than neighbors. */
const MAX_HOST_BITS = { 32: 16, 128: 80 } as const;

/** Proposes a subnet for each network whose entered addresses do not fit it, unless its subnet was entered too. */
export function inferSubnets(
  table: HostTable,
  changes: CellChanges,
  normalizeSubnet: (cell: TableCell, text: string) => string,
): readonly SubnetProposal[] {
  return [...groupBy(table.cells, (cell) => cell.network?.id).values()].flatMap((cells): readonly SubnetProposal[] => {
    const cell = cells.find(({ network }) => network?.role === 'subnet');
    if (!cell || changes.has(cell.key)) return [];
    const [hosts = [], shared = [], routed = []] = (['host', 'shared', 'routed'] as const).map((role) =>
      cells.filter(({ network }) => network?.role === role),
    );
    // Routed addresses determine the subnet only if the network has no other addresses.
    const anchors = [hosts, shared, routed].find((group) => group.length > 0) ?? [];
    const entered = [...new Set([...anchors, ...shared])].flatMap(({ key }) => changes.get(key) ?? []);
    const stated = statedSubnet(entered, (text) => normalizeSubnet(cell, text));
    if (stated !== undefined)
      return stated === cell.value ? [] : [{ cell, cidr: stated, isCertain: true, isStated: true }];
    const addresses = entered.filter((text) => parseIp(text) !== undefined);
    if (addresses.every((address) => isInSubnet(address, cell.value))) return [];
    const { same, widened } = coveringSubnets(addresses, cell.value);
    const isCertain = anchors.every(({ key }) => changes.has(key));
    // If one address is reserved in the subnet of all, only that address is at fault.
    return [
      ...(same !== undefined && (isCertain || widened === undefined) ? [{ cell, cidr: same, isCertain }] : []),
      ...(widened === undefined ? [] : [{ cell, cidr: widened, isCertain: false }]),
    ];
  });
}

/** The subnet of the first address that is written with a prefix length or a netmask. */
function statedSubnet(entered: readonly string[], normalizeSubnet: (text: string) => string): string | undefined {
  for (const text of entered) {
    const [, address = '', prefix] = /^([^/]+)\/(\d{1,3})$/.exec(normalizeSubnet(text)) ?? [];
    const cidr = subnetAround(address, Number(prefix));
    if (cidr !== undefined) return cidr;
  }
  return undefined;
}

/** The subnet of the current size that has all addresses, and the smallest larger one if they are valid hosts only in that. */
function coveringSubnets(
  addresses: readonly string[],
  current: string,
): { readonly same?: string | undefined; readonly widened?: string } {
  const [first = ''] = addresses;
  const [bits, old] = [parseIp(first)?.bits, parseSubnet(current)];
  if (bits === undefined) return {};
  const start = old?.bits === bits ? old.prefix : bits === 32 ? 24 : 64;
  let same: string | undefined;
  for (let prefix = start; prefix >= Math.min(start, bits - MAX_HOST_BITS[bits]); prefix -= 1) {
    const cidr = subnetAround(first, prefix) ?? '';
    if (!addresses.every((address) => isInSubnet(address, cidr))) continue;
    if (prefix === start) same = cidr;
    if (addresses.every((address) => reservedAddressType(address, cidr) === undefined))
      return prefix === start ? { same } : { same, widened: cidr };
  }
  return { same };
}
