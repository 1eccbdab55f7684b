import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Resource } from '../../model/elements.ts';
import { quorumPolicyOf } from '../../model/quorumPolicy.ts';

export const rule = defineRule({
  id: 'drbd/quorum-out-of-reach',
  title: 'Quorum can never be reached',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Set the quorum count and minimum redundancy to no more than the number of diskful replicas.',
  sources: [{ title: 'drbd.conf(5), quorum' }, { title: 'drbd.conf(5), quorum-minimum-redundancy' }],
  appliesTo: [Resource],
  check(resource, { index }) {
    const disks = diskfulReplicas(resource.id, index).length;
    const wanted = quorumPolicyOf(resource, disks);
    if (wanted === 'off' || disks === 0) return [];
    const { minimumRedundancy: copies = 0 } = resource;
    const unmet = [
      ...(typeof wanted === 'number' && wanted > disks
        ? [{ field: 'quorumNumber', what: `${wanted} servers for quorum` }]
        : []),
      ...(copies > disks ? [{ field: 'minimumRedundancy', what: `${copies} up-to-date replicas` }] : []),
    ];
    if (unmet.length === 0) return [];
    const lower = Object.fromEntries(unmet.map(({ field }) => [field, undefined]));
    return [
      {
        message: `${resource.name} requires ${unmet.map(({ what }) => what).join(' and ')}, but the number of diskful replicas is ${disks}. No node can be promoted.`,
        fix: {
          label: `Lower the quorum requirements of ${resource.name}`,
          edit: (design) => patchElement(design, resource.id, lower),
        },
      },
    ];
  },
});
