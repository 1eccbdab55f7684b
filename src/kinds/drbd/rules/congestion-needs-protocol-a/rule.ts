import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/congestion-needs-protocol-a',
  title: 'Congestion policy requires protocol A',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Set the congestion policy to block (on-congestion block), or use protocol A.',
  sources: [{ title: 'drbd.conf(5), on-congestion' }, { title: 'drbdsetup(8), on-congestion: only with protocol A' }],
  appliesTo: [Resource],
  check(resource) {
    const { onCongestion = 'block', protocol } = resource;
    if (onCongestion === 'block' || protocol === 'A') return [];
    return [
      {
        message: `${resource.name} combines on-congestion ${onCongestion} with protocol ${protocol}, which the kernel module rejects.`,
        fix: {
          label: `Set the congestion policy of ${resource.name} to block`,
          edit: (design) => patchElement(design, resource.id, { onCongestion: undefined }),
        },
      },
    ];
  },
});
