import type { DesignIndex } from '#core/model/designIndex.ts';
import { isInSubnet } from '#core/network/subnet.ts';
import {
  subnetOf,
  addressParts,
  FENCE_COLUMN,
  HOST_OR_ADDRESS,
  FloatingAddress,
  hostRow,
  isDefaultAddress,
  Network,
  Server,
} from '#kinds/common/index.ts';
import type { HostCell } from '#kinds/contract/hostCell.ts';
import { FenceDevice } from '../model/elements.ts';
import { LOGIN_AGENTS } from '../model/fenceDevice.ts';
import { FIRST_FLOATING } from './guards.ts';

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
    syntax: HOST_OR_ADDRESS,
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
