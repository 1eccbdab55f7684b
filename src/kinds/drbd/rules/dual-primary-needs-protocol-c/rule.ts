import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-needs-protocol-c',
  title: 'Dual-primary requires protocol C',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Set the protocol to C.',
  sources: [
    { title: 'drbd.conf(5), protocol' },
    {
      title: "DRBD user's guide, enabling dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-enable-dual-primary',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.protocol'],
  check(resource) {
    if (resource.mode !== 'dual-primary' || resource.protocol === 'C') return [];
    return [
      {
        message: `${resource.name} is dual-primary with protocol ${resource.protocol}, but the kernel module allows two primaries only with protocol C.`,
        fix: {
          label: `Set ${resource.name} to protocol C`,
          edit: (design) => patchElement(design, resource.id, { protocol: 'C' }),
        },
      },
    ];
  },
});
