import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-needs-stonith',
  title: 'Dual-primary without resource-and-stonith',
  severity: 'error',
  effect: 'risks-split-brain',
  remedy: 'Set the fencing policy to resource-and-stonith.',
  sources: [
    {
      title: "DRBD user's guide, enabling dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-enable-dual-primary',
    },
    { title: 'drbd.conf(5), fencing' },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.fencing'],
  check(resource, context) {
    if (!runsDualPrimary(resource, context) || resource.fencing === 'resource-and-stonith') return [];
    return [
      {
        message: `${resource.name} is dual-primary with the fencing policy ${resource.fencing}, so two primaries would both continue to write if the replication link fails.`,
        fix: {
          label: `Set the fencing policy of ${resource.name} to resource-and-stonith`,
          edit: (design) => patchElement(design, resource.id, { fencing: 'resource-and-stonith', protocol: 'C' }),
        },
      },
    ];
  },
});
