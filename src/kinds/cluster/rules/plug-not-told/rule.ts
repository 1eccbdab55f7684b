import { formatNames } from '#core/rules/formatNames.ts';
import { FenceDevice } from '../../model/elements.ts';
import { plugsOf } from '../../model/fenceTexts.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/plug-not-told',
  title: 'PDU outlet not specified',
  severity: 'warning',
  remedy: 'Enter the numbers of all outlets that power each server on this PDU.',
  sources: [{ title: 'fence_apc_snmp(8), plug' }, { title: 'pacemaker-fenced(7), pcmk_host_map' }],
  field: 'plugs',
  appliesTo: [FenceDevice],
  originFields: ['fence-device.targetIds'],
  check(device, { index }) {
    if (device.agent !== 'fence_apc_snmp') return [];
    const untold = device.targetIds.filter((serverId) => plugsOf(device, serverId).length === 0);
    if (untold.length === 0) return [];
    const who = formatNames(untold.map((id) => index.get(id)));
    return [{ message: `${device.name} has no outlet specified for ${who}.`, related: untold }];
  },
});
