import { patchElement } from '#core/edits/edit.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Replica, Resource } from '../../model/elements.ts';
import { quorumPolicyOf } from '../../model/quorumPolicy.ts';
import { usesDrbdQuorumManager } from '../../model/usesDrbdQuorumManager.ts';

export const rule = defineRule({
  id: 'drbd/tie-breaker-without-quorum',
  title: 'Tiebreaker without quorum enabled',
  severity: 'warning',
  remedy: 'Set the quorum of the resource to majority, or remove the tiebreaker.',
  sources: [
    {
      title: "DRBD user's guide, using a diskless node as a tie-breaker",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configuring-quorum-tiebreaker',
    },
  ],
  appliesTo: [Replica],
  originFields: ['drbd-resource.quorum'],
  check(replica, context) {
    const { index } = context;
    const resource = index.find(Resource, replica.resourceId);
    if (replica.role !== 'tie-breaker' || resource?.generation !== '9') return [];
    if (usesDrbdQuorumManager(resource, context)) return [];
    const disks = diskfulReplicas(resource.id, index).length;
    // With one disk there is no tie, and majority quorum would only let the tiebreaker stop the resource.
    if (disks < 2 || quorumPolicyOf(resource, disks) !== 'off') return [];
    return [
      {
        message: `${formatName(index, replica.serverId)} is a tiebreaker for ${resource.name}, but quorum is disabled, so its vote is not counted.`,
        related: [resource.id],
        fix:
          resource.mode === 'single-primary'
            ? {
                label: `Set the quorum of ${resource.name} to majority`,
                edit: (design) => patchElement(design, resource.id, { quorum: 'majority', onNoData: undefined }),
              }
            : undefined,
      },
    ];
  },
});
