import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'drbd/protocol-b-power-loss',
  title: 'Protocol B can lose writes if both servers lose power',
  severity: 'info',
  remedy: 'Set the protocol to C.',
  risk: 'A write is confirmed before the other server has stored it. If both lose power and the disk of the active one is lost, so are the last writes.',
  sources: [
    {
      title: "DRBD user's guide, protocol B",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#fp-protocol-b',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.protocol'],
  check(resource) {
    if (resource.protocol !== 'B' || resource.mode === 'dual-primary') return [];
    return [
      {
        message: `${resource.name} replicates with protocol B, so writes are acknowledged before they reach the disk of the peer.`,
        fix: {
          label: `Set ${resource.name} to protocol C`,
          edit: (design) => patchElement(design, resource.id, { protocol: 'C' }),
        },
      },
    ];
  },
});
