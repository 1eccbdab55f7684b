import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/protocol-a-loses-writes',
  title: 'Protocol A can lose writes',
  severity: 'warning',
  remedy: 'Set the protocol to C. Use protocol A only for a remote replica.',
  risk: 'A write is confirmed before the other server has it, so a failover can lose the last writes. Synchronous replication would prevent that, but slows each write.',
  sources: [
    {
      title: "DRBD user's guide, protocol A",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#fp-protocol-a',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.protocol'],
  check(resource) {
    if (resource.protocol !== 'A' || resource.mode === 'dual-primary') return [];
    return [
      {
        message: `${resource.name} replicates with protocol A, so writes that are still in the send buffer are lost in a failover.`,
        fix: {
          label: `Set ${resource.name} to protocol C`,
          edit: (design) => patchElement(design, resource.id, { protocol: 'C' }),
        },
      },
    ];
  },
});
