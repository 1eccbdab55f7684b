import { canonicalIp } from '../../../../core/network/subnet.ts';
import { formatName } from '../../../../core/rules/formatNames.ts';
import { Address, Server } from '../../../common/index.ts';
import { FenceDevice } from '../../model/elements.ts';
import { fenceAddress } from '../../model/fenceAddress.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-device-at-its-target',
  title: 'A fence device with the address of its target',
  severity: 'error',
  remedy: 'Write the address of the management board, PDU or hypervisor itself.',
  sources: [
    { title: 'fence_ipmilan(8), ip' },
    {
      title: 'Clusters from Scratch, fencing',
      url: 'https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/fencing.html',
    },
  ],
  appliesTo: [FenceDevice],
  check(device, { index }) {
    const address = fenceAddress(device);
    if (address === '') return [];
    const place = canonicalIp(address);
    const own = device.targetIds.find(
      (serverId) =>
        index.find(Server, serverId)?.hostName === address ||
        index.by(Address, 'serverId', serverId).some(({ ip }) => place !== undefined && canonicalIp(ip) === place),
    );
    if (own === undefined) return [];
    return [
      {
        message: `${device.name} is told to be at ${address}, which is ${formatName(index, own)} itself.`,
        related: [own],
      },
    ];
  },
});
