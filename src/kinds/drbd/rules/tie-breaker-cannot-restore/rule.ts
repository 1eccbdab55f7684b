import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Replica, Resource } from '../../model/elements.ts';
import { quorumPolicyOf } from '../../model/quorumPolicy.ts';

export const rule = defineRule({
  id: 'drbd/tie-breaker-cannot-restore',
  title: 'Diskless tiebreaker cannot restore lost quorum',
  severity: 'info',
  remedy: 'Add a disk to the third server, or document in the runbook that recovery requires the other diskful node.',
  risk: 'The tiebreaker has no copy of the data. If all servers were off and half of the copies do not return, an operator has to start the services by hand.',
  sources: [
    {
      title: "DRBD user's guide, using a diskless node as a tie-breaker",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configuring-quorum-tiebreaker',
    },
  ],
  appliesTo: [Replica],
  check(replica, { index }) {
    const resource = index.find(Resource, replica.resourceId);
    if (replica.role !== 'tie-breaker' || !resource) return [];
    const disks = diskfulReplicas(resource.id, index).length;
    // Ties occur only with an even number of disks.
    if (disks === 0 || disks % 2 === 1 || quorumPolicyOf(resource, disks) === 'off') return [];
    const server = formatName(index, replica.serverId);
    return [
      {
        message: `The tiebreaker ${server} lets half of the diskful nodes of ${resource.name} keep quorum, but cannot restore it after it is lost or after a restart.`,
        related: [resource.id],
      },
    ];
  },
});
