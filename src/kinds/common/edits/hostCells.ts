import type { DesignIndex } from '#core/model/designIndex.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { parseSubnet } from '#core/network/subnet.ts';
import type { HostCell, HostColumn } from '#kinds/contract/hostCell.ts';
import { Address, Disk, Network, Server } from '../model/elements/index.ts';
import { addressParts, COLUMN_RANK, hostNameCell, hostRow, networkColumn } from './hostTableParts.ts';
import { isDefaultAddress, isDefaultSubnet } from './networks.ts';

/** Matches the default hostnames that any kind gives to new servers. */
const DEFAULT_HOST_NAME = /^(alice|bob|charlie|witness|gluster[123]|(server|witness|gluster)-\d+)$/;

const DISK_COLUMNS: Readonly<Record<Disk['purpose'], HostColumn>> = {
  data: { key: 'data-disk', title: 'Data disk', rank: COLUMN_RANK.device, aliases: ['Disk', 'Device', 'Data device'] },
  os: { key: 'os-disk', title: 'OS disk', rank: COLUMN_RANK.informational, aliases: ['System disk'] },
};

/** The host table's cells: the subnets, and the hostname, addresses and disks of each server. */
export function hostCells(index: DesignIndex): readonly HostCell[] {
  return [
    ...index.all(Network).map(subnetCell),
    ...index
      .all(Server)
      .flatMap((server) => [
        hostNameCell(server, DEFAULT_HOST_NAME),
        ...index.by(Address, 'serverId', server.id).map((address) => addressCell(address, server, index)),
        ...index.by(Disk, 'serverId', server.id).map((disk) => diskCell(disk, server)),
      ]),
  ];
}

function subnetCell(network: Network): HostCell {
  return {
    elementId: network.id,
    field: 'cidr',
    row: { key: 'subnets', title: 'Subnet', rank: 2 },
    column: networkColumn(network),
    syntax: {
      expected: 'a subnet without host bits, such as 10.20.30.0/24',
      test: (text) => parseSubnet(text) !== undefined,
    },
    network: { id: network.id, role: 'subnet' },
    isDefault: isDefaultSubnet(network.cidr),
  };
}

function addressCell(address: Address, server: Server, index: DesignIndex): HostCell {
  return {
    elementId: address.id,
    field: 'ip',
    row: hostRow(server),
    ...addressParts(index, address.networkId, 'host'),
    isDefault: isDefaultAddress(address.ip, index.all(Server).length),
  };
}

function diskCell(disk: Disk, server: Server): HostCell {
  return {
    elementId: disk.id,
    field: 'device',
    row: hostRow(server),
    column: DISK_COLUMNS[disk.purpose],
    syntax: { expected: 'a device path under /dev', test: (text) => isPlainPath(text) && text.startsWith('/dev/') },
    isDefault: /^\/dev\/vd[a-z]+$/.test(disk.device),
  };
}
