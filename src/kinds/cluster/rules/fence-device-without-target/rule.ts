import { FenceDevice } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/fence-device-without-target',
  title: 'Fence device has no target',
  severity: 'warning',
  remedy: 'Select the server that the device fences, or remove the device.',
  sources: [{ title: 'Pacemaker Explained, fencing' }],
  appliesTo: [FenceDevice],
  originFields: ['fence-device.targetIds'],
  check(device) {
    return device.targetIds.length > 0 ? [] : [{ message: `${device.name} does not fence any server.` }];
  },
});
