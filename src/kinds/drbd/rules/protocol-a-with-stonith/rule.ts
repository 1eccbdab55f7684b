import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { isSwitchedManually } from '../../model/isSwitchedManually.ts';

export const rule = defineRule({
  id: 'drbd/protocol-a-with-stonith',
  title: 'Protocol A with resource-and-stonith',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Set the protocol to C, or choose another fencing policy.',
  sources: [{ title: 'drbd.conf(5), fencing' }],
  appliesTo: [Resource],
  originFields: ['drbd-resource.fencing'],
  check(resource, context) {
    if (isSwitchedManually(resource, context)) return [];
    if (resource.protocol !== 'A' || resource.fencing !== 'resource-and-stonith') return [];
    return [
      {
        message: `${resource.name} combines protocol A with the fencing policy resource-and-stonith, which the kernel module rejects.`,
        fix: {
          label: `Set ${resource.name} to protocol C`,
          edit: (design) => patchElement(design, resource.id, { protocol: 'C' }),
        },
      },
    ];
  },
});
