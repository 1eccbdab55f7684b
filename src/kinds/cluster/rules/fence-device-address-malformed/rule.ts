import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { FenceDevice } from '../../model/elements.ts';
import { LOGIN_AGENTS } from '../../model/fenceDevice.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-device-address-malformed',
  title: 'Missing or invalid fence device address',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy: 'Enter the IP address or hostname of the fence device.',
  sources: [{ title: 'fence_ipmilan(8), ip' }, { title: 'fence_apc_snmp(8), ip' }, { title: 'fence_virsh(8), ip' }],
  appliesTo: [FenceDevice],
  scope: 'design',
  check(device, { index }) {
    if (!LOGIN_AGENTS.some((agent) => agent === device.agent)) return [];
    if (device.agent === 'other' && device.ip === '') return [];
    return reportMalformed({
      owner: device,
      index,
      field: 'ip',
      text: device.ip,
      what: 'address',
      grammar: 'an IP address, or a hostname of letters, digits, inner hyphens and dots',
      isGood: (text) => isIpAddress(text) || isHostName(text),
    });
  },
});
