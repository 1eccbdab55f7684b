import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Replica, Resource } from '../../model/elements.ts';
import { quorumPolicyOf } from '../../model/quorumPolicy.ts';

export const rule = defineRule({
  id: 'drbd/quorum-number-too-low',
  title: 'Quorum count allows split brain',
  severity: 'error',
  effect: 'risks-split-brain',
  remedy: 'Set the quorum count to more than half of the diskful nodes, or set quorum to majority.',
  sources: [
    {
      title: "DRBD user's guide, configuring quorum by a number",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configuring-drbd-quorum-numerical-value',
    },
    { title: 'drbd.conf(5), quorum' },
  ],
  appliesTo: [Resource],
  check(resource, { index }) {
    const disks = diskfulReplicas(resource.id, index).length;
    const wanted = quorumPolicyOf(resource, disks);
    if (typeof wanted !== 'number' || wanted * 2 > disks) return [];
    const servers = index.by(Replica, 'resourceId', resource.id).length;
    return [
      {
        message: `${resource.name} requires ${wanted} of ${disks} servers for quorum. After a network partition, both sides can have quorum and write.`,
        fix:
          // Majority quorum with two servers would stop both, which is a separate error.
          servers === 2
            ? undefined
            : {
                label: `Set the quorum of ${resource.name} to majority`,
                edit: (design) => patchElement(design, resource.id, { quorum: 'majority', quorumNumber: undefined }),
              },
      },
    ];
  },
});
