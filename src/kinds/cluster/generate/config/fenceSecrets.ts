import type { Secret } from '#bundle/runbook/deployment.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { plugsOf } from '../../model/fenceTexts.ts';
import type { ClusterPlan } from './planCluster.ts';
import { hasOwnPassword, userOf } from './planFence.ts';
import { secretName } from './secretName.ts';

/** The secrets for fence devices: passwords stored on the hosts, and placeholder values in the files. */
export function fenceSecrets({ fences, members }: ClusterPlan): readonly Secret[] {
  const hostIds = members.map(({ member }) => member.serverId);
  return fences.flatMap(({ id, device, targets }) => {
    const secret = (name: string, title: string): Secret => ({
      name,
      title,
      hostIds,
      origin: { type: 'given' },
      elementIds: [device.id],
    });
    const place = device.ip === '' ? id : `at ${device.ip}`;
    const password = (): readonly Secret[] =>
      hasOwnPassword(device)
        ? []
        : [
            {
              ...secret(secretName(device), `Password of the user ${userOf(device)} on the fence device ${place}`),
              otherSide: `On the device ${escapeMarkdown(place)}, configure the user ${userOf(device)} with this password and with permission to power off, power on and query the power status.`,
            },
          ];
    switch (device.agent) {
      case 'fence_ipmilan':
      case 'fence_virsh':
        return password();
      case 'other':
        return device.userName === undefined ? [] : password();
      case 'fence_apc_snmp': {
        const untold = targets.filter(({ serverId }) => plugsOf(device, serverId).length === 0);
        const outlets = untold.map(({ host }) =>
          secret(secretName(device, `outlet_of_${host}`), `Outlet of ${host} on the PDU at ${device.ip}`),
        );
        if ((device.snmpVersion ?? '3') !== '3') {
          return [secret(secretName(device), `SNMP community of the PDU at ${device.ip}`), ...outlets];
        }
        return [
          ...password(),
          secret(secretName(device, 'privacy'), `SNMP privacy passphrase of the PDU at ${device.ip}`),
          ...outlets,
        ];
      }
      default:
        return [];
    }
  });
}
