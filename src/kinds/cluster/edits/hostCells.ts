import type { DesignIndex } from '#core/model/designIndex.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { isInSubnet } from '#core/network/subnet.ts';
import {
  subnetOf,
  addressParts,
  COLUMN_RANK,
  FloatingAddress,
  hostRow,
  isDefaultAddress,
  Network,
  Server,
} from '#kinds/common/index.ts';
import type { HostCell, HostColumn } from '#kinds/contract/hostCell.ts';
import { FenceDevice } from '../model/elements.ts';
import { LOGIN_AGENTS } from '../model/fenceDevice.ts';
import { FIRST_FLOATING } from './guards.ts';

const FENCE_COLUMN: HostColumn = {
  key: 'fence-address',
  title: 'Fence address',
  rank: COLUMN_RANK.fencing,
  aliases: ['Fencing', 'Fence device', 'STONITH', 'IPMI', 'BMC', 'iLO', 'iDRAC', 'OOB'],
};

/** The editable host table cells for the addresses of fence devices and for the virtual IP addresses. */
export function hostCells(index: DesignIndex): readonly HostCell[] {
  const devices = index
    .all(FenceDevice)
    .filter(({ agent, ip }) => (agent === 'other' ? ip !== '' : LOGIN_AGENTS.some((login) => login === agent)));
  return [
    ...devices.map((device) => fenceCell(device, index)),
    ...index.all(FloatingAddress).map((address) => virtualIpCell(address, index)),
  ];
}

/** A device for one server is in the row of that server. A shared device has its own row. */
function fenceCell(device: FenceDevice, index: DesignIndex): HostCell {
  const server = device.targetIds.length === 1 ? index.find(Server, device.targetIds[0]) : undefined;
  const network = index.all(Network).find(({ cidr }) => isInSubnet(device.ip, cidr));
  return {
    elementId: device.id,
    field: 'ip',
    row: hostRow(server ?? device),
    column: FENCE_COLUMN,
    syntax: { expected: 'an IP address or a hostname', test: (text) => isIpAddress(text) || isHostName(text) },
    network: network && { id: network.id, role: 'routed' },
    isDefault: isDefaultAddress(device.ip, index.all(FenceDevice).length + index.all(Server).length),
  };
}

function virtualIpCell(address: FloatingAddress, index: DesignIndex): HostCell {
  const followed = index.get(address.followsId);
  return {
    elementId: address.id,
    field: 'ip',
    row: hostRow(address, followed ? `Virtual IP for ${followed.name}` : 'Virtual IP'),
    ...addressParts(index, subnetOf(address, index)?.id, 'shared'),
    isDefault: isDefaultAddress(address.ip, index.all(FloatingAddress).length, FIRST_FLOATING),
  };
}
