import { putElements, withFields } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { parseSize, printSize } from '#core/model/size.ts';
import { parseSubnet } from '#core/network/subnet.ts';
import { succeed } from '#core/result.ts';
import type { HostCell, HostColumn, AddableColumn, JointCodec } from '#kinds/contract/hostCell.ts';
import { Subnet, Address, Disk, Network, Server } from '../../model/elements/index.ts';
import { createDiskFiller, dataDisksOf } from '../storage/disks.ts';
import {
  addressParts,
  COLUMN_RANK,
  FENCE_COLUMN,
  HOST_OR_ADDRESS,
  hostNameCell,
  hostRow,
  networkColumn,
  HOST_NAME_COLUMN,
  numberedColumn,
} from './hostTableParts.ts';
import { LOCATION_COLUMNS, locationCells } from './locationCells.ts';
import {
  isDefaultAddress,
  isDefaultSubnet,
  assignAddress,
  addNetwork,
  createAddressAssigner,
} from '../networks/networks.ts';
import { subnetsOfNetwork } from '../../model/servers/subnets.ts';
import { subnetOf } from '../../model/links/subnetOf.ts';

/** Matches the default hostnames that any kind gives to new servers. */
const DEFAULT_HOST_NAME = /^(alice|bob|charlie|witness|gluster\d+|(server|witness|gluster)-\d+)$/;

const DISK_COLUMNS: Readonly<Record<Disk['purpose'], HostColumn>> = {
  data: {
    key: 'data-disk',
    title: 'Data disk',
    rank: COLUMN_RANK.device,
    aliases: ['Disk', 'Device', 'Data device', 'Brick', 'Brick device', 'Brick disk', 'DRBD disk', 'Backing device'],
  },
  os: { key: 'os-disk', title: 'OS disk', rank: COLUMN_RANK.informational, aliases: ['System disk'] },
};

const SIZE_COLUMN: HostColumn = {
  key: 'size',
  title: 'Data size',
  rank: COLUMN_RANK.size,
  aliases: ['Size', 'Disk size', 'Data disk size', 'Brick size', 'Capacity', 'Storage', 'HDD', 'SSD'],
};

const MEMORY_COLUMN: HostColumn = { key: 'memory', title: 'Memory', rank: COLUMN_RANK.memory, aliases: ['RAM', 'Mem'] };

/** The most data disks per server that a spreadsheet can add. */
export const MAX_DISKS = 12;

/** The columns that a spreadsheet can fill for any server. A network whose key starts with "new" is added, which makes the list stale. */
export function addableColumns(index: DesignIndex): readonly AddableColumn[] {
  const networks = index.all(Network);
  const [fillDisks, assign] = [createDiskFiller(index), createAddressAssigner(index)];
  const diskColumns = (number: number): AddableColumn[] =>
    [DISK_COLUMNS.data, SIZE_COLUMN].map((column) => ({
      ...numberedColumn(column, number),
      add: (builder, serverId) => fillDisks(builder, serverId, number),
    }));
  return [
    ...[HOST_NAME_COLUMN, ...Object.values(LOCATION_COLUMNS), DISK_COLUMNS.os, MEMORY_COLUMN].map((column) => ({
      ...column,
      add: () => undefined,
    })),
    ...networks.map((network): AddableColumn => ({
      ...networkColumn(network),
      add: (builder, serverId) => assign(builder, serverId, network.id),
    })),
    ...(['client', 'replication', 'cluster', 'storage', 'management'] as const).map((purpose): AddableColumn => ({
      ...networkColumn({ id: `new ${purpose}`, name: purpose, purpose }),
      ...(networks.some((one) => one.purpose === purpose) && { title: `Another ${purpose} network`, aliases: [] }),
      add: (builder, serverId) => {
        const { id } = addNetwork(builder, purpose);
        assignAddress(builder, serverId, id);
        return id;
      },
    })),
    {
      ...FENCE_COLUMN,
      add: (builder, serverId) => {
        const server = index.find(Server, serverId);
        if (server) builder.patch(server, { bmcAddress: '' });
      },
    },
    ...Array.from({ length: MAX_DISKS }, (_, at) => diskColumns(at + 1)).flat(),
  ];
}

/** The host table's cells: the subnets, and the hostname, addresses, disks, location and memory of each server. */
export function hostCells(index: DesignIndex): readonly HostCell[] {
  return [
    ...index
      .all(Network)
      .flatMap((network) => subnetsOfNetwork(network, index).map((one) => subnetCell(one, network, index))),
    ...index
      .all(Server)
      .flatMap((server) => [
        hostNameCell(server, DEFAULT_HOST_NAME),
        ...index.by(Address, 'serverId', server.id).map((address) => addressCell(address, server, index)),
        ...index.by(Disk, 'serverId', server.id).map((disk) => diskCell(disk, server)),
        ...dataDisksOf(server.id, index).map((disk) =>
          sizeCell(server, SIZE_COLUMN, { type: Disk, id: disk.id, field: 'size' }),
        ),
        ...locationCells(server, index),
        sizeCell(server, MEMORY_COLUMN, { type: Server, id: server.id, field: 'memory' }),
        ...(server.bmcAddress === undefined ? [] : [bmcCell(server)]),
      ]),
  ];
}

function subnetCell(subnet: Network | Subnet, network: Network, index: DesignIndex): HostCell {
  const place = isA(Subnet, subnet) ? (index.get(subnet.locationId) ?? subnet) : undefined;
  return {
    elementId: subnet.id,
    field: 'cidr',
    row: place
      ? { key: `subnets ${place.id}`, title: `Subnet of ${place.name}`, rank: 2 }
      : { key: 'subnets', title: 'Subnet', rank: 2 },
    column: networkColumn(network),
    syntax: {
      expected: 'a subnet without host bits, such as 10.20.30.0/24',
      test: (text) => parseSubnet(text) !== undefined,
    },
    network: { id: subnet.id, role: 'subnet' },
    isDefault: isDefaultSubnet(subnet.cidr),
  };
}

function addressCell(address: Address, server: Server, index: DesignIndex): HostCell {
  return {
    elementId: address.id,
    field: 'ip',
    row: hostRow(server),
    ...addressParts(index, subnetOf(address, index)?.id, 'host'),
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

function bmcCell(server: Server): HostCell {
  const [row, column] = [hostRow(server), FENCE_COLUMN];
  return { elementId: server.id, field: 'bmcAddress', row, column, syntax: HOST_OR_ADDRESS, isDefault: false };
}

/** The cell for a field in bytes. */
const writeSizes: JointCodec['writeAll'] = (_catalog, texts) => (design) =>
  putElements(
    design,
    texts.flatMap(([{ elementId, field }, text]) => {
      const [element, size] = [design.elements[elementId], parseSize(text)];
      return element ? withFields(element, { [field]: size.ok ? size.value : undefined }) : [];
    }),
  );

function sizeCell(
  server: Server,
  column: HostColumn,
  { type, id, field }: { readonly type: typeof Disk | typeof Server; readonly id: ElementId; readonly field: string },
): HostCell {
  const syntax: JointCodec = {
    read: ({ elements: { [id]: element } }) => {
      const bytes = element && fieldValue(element, field);
      return typeof bytes === 'number' ? printSize(bytes) : '';
    },
    whyNot: (text) => {
      const size = text === '' && type === Server ? succeed(undefined) : parseSize(text);
      if (!size.ok) return size.error;
      const isStorable = type.fields[field]?.safeParse(size.value).success === true;
      return isStorable ? undefined : `A ${type.label.toLowerCase()} cannot have ${text}.`;
    },
    writeAll: writeSizes,
  };
  return { elementId: id, field, row: hostRow(server), column, syntax, isDefault: false };
}
