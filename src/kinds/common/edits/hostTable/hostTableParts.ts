import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { CellSyntax, HostAxis, HostCell, HostColumn, NetworkRole } from '#kinds/contract/hostCell.ts';
import { Subnet, Network, Server } from '../../model/elements/index.ts';

/** The order of the columns of the host table, for all kinds. */
export const COLUMN_RANK = {
  hostName: 0,
  address: 1,
  fencing: 2,
  device: 3,
  storageName: 4,
  informational: 5,
  size: 6,
  location: 7,
  memory: 8,
} as const;

/** The row of an element in the host table. Servers come first, so that a list of hosts can be pasted at the top. */
export function hostRow(element: ElementBase, title = element.name): HostAxis {
  return { key: element.id, title, rank: element.type === Server.type ? 0 : 1 };
}

const NETWORK_ALIASES: Readonly<Record<Network['purpose'], readonly string[]>> = {
  client: ['LAN', 'Public', 'Prod', 'Production', 'Frontend'],
  replication: ['DRBD', 'Sync'],
  cluster: ['Corosync', 'Heartbeat', 'Ring'],
  storage: ['Gluster', 'NFS', 'iSCSI', 'Backend'],
  management: ['Mgmt'],
};

/** The column with the subnet and the addresses of a network. */
export function networkColumn({ id, name, purpose }: Pick<Network, 'id' | 'name' | 'purpose'>): HostColumn {
  return {
    key: id,
    title: `${name} network`,
    rank: COLUMN_RANK.address,
    aliases: [purpose, ...NETWORK_ALIASES[purpose]],
  };
}

export const HOST_NAME_COLUMN: HostColumn = {
  key: 'hostName',
  title: 'Hostname',
  rank: COLUMN_RANK.hostName,
  aliases: ['Host', 'Name', 'Server', 'Server name', 'Node', 'Node name', 'Machine', 'FQDN'],
};

/** The address of a server's fence device, or of its BMC until it has one. */
export const FENCE_COLUMN: HostColumn = {
  key: 'fence-address',
  title: 'Fence address',
  rank: COLUMN_RANK.fencing,
  aliases: [
    'Fencing',
    'Fence device',
    'STONITH',
    'IPMI',
    'BMC',
    'iLO',
    'iDRAC',
    'DRAC',
    'IMM',
    'XCC',
    'CIMC',
    'ILOM',
    'OOB',
  ],
};

export const HOST_OR_ADDRESS: CellSyntax = {
  expected: 'an IP address or a hostname',
  test: (text) => isIpAddress(text) || isHostName(text),
};

/** The cell for the `hostName` field of an element. `defaults` matches the names that new elements get. */
export function hostNameCell(element: ElementBase & { readonly hostName: string }, defaults: RegExp): HostCell {
  return {
    elementId: element.id,
    field: 'hostName',
    row: hostRow(element),
    column: HOST_NAME_COLUMN,
    syntax: { expected: 'a hostname (letters, digits, inner hyphens and dots)', test: isHostName },
    isDefault: defaults.test(element.hostName),
  };
}

/** The properties that all IP address cells of the host table share. */
export function addressParts(
  index: DesignIndex,
  subnetId: ElementId | undefined,
  role: NetworkRole,
): Pick<HostCell, 'column' | 'syntax' | 'network'> {
  const subnet = index.find(Subnet, subnetId);
  const network = index.find(Network, subnet?.networkId ?? subnetId);
  return {
    column: network ? networkColumn(network) : { key: 'address', title: 'Other address', rank: COLUMN_RANK.address },
    syntax: { expected: 'an IP address', test: isIpAddress },
    network: network && { id: (subnet ?? network).id, role },
  };
}

/** The column for a row's second or later cell of one sort, such as "Data disk 2". */
export function numberedColumn(column: HostColumn, number: number): HostColumn {
  const { key, title, rank, aliases = [] } = column;
  const numbered = (text: string): string => `${text} ${number}`;
  return number === 1 ? column : { key: numbered(key), title: numbered(title), rank, aliases: aliases.map(numbered) };
}
