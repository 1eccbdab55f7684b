import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { failsWritesWhileFencing } from '../../model/failsWritesWhileFencing.ts';

export const rule = defineRule({
  id: 'drbd/io-error-while-fencing',
  title: 'Writes fail while the fence-peer handler runs',
  severity: 'warning',
  remedy: 'Set on-no-quorum to suspend-io.',
  sources: [{ title: 'drbd.conf(5), on-no-quorum and fencing' }],
  appliesTo: [Resource],
  originFields: ['drbd-resource.onNoQuorum'],
  check(resource, context) {
    if (!failsWritesWhileFencing(resource, context)) return [];
    return [
      {
        message: `If the primary of ${resource.name} loses its replication link, its writes fail until the fence-peer handler has banned the peers, and the filesystem shuts down.`,
        fix: {
          label: `Set on-no-quorum to suspend-io for ${resource.name}`,
          edit: (design) => patchElement(design, resource.id, { onNoQuorum: 'suspend-io', onNoData: undefined }),
        },
      },
    ];
  },
});
