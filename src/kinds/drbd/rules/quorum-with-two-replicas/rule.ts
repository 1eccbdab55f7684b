import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Replica, Resource } from '../../model/elements.ts';
import { quorumPolicyOf, votesNeeded } from '../../model/quorumPolicy.ts';
import { usesDrbdQuorumManager } from '../../model/usesDrbdQuorumManager.ts';

export const rule = defineRule({
  id: 'drbd/quorum-with-two-replicas',
  title: 'DRBD quorum with only two servers',
  severity: 'warning',
  remedy: 'Add a third server, which can be a diskless tiebreaker, or disable quorum.',
  sources: [
    {
      title: "DRBD user's guide, quorum",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-feature-quorum',
    },
    {
      title: "DRBD user's guide, using a diskless node as a tie-breaker",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-configuring-quorum-tiebreaker',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.quorum'],
  check(resource, { index, managers }) {
    const servers = index.by(Replica, 'resourceId', resource.id).length;
    const policy = quorumPolicyOf(resource, servers);
    // A quorum that one server can reach alone never stops I/O. Another rule covers that case.
    if (servers !== 2 || votesNeeded(policy, servers) < 2) return [];
    // drbd-reactor needs quorum, and a separate rule asks for the third server.
    if (usesDrbdQuorumManager(resource, { index, managers })) return [];
    const fencing = resource.protocol === 'A' ? 'resource-only' : 'resource-and-stonith';
    return [
      {
        message: `${resource.name} uses quorum (${policy}) with only two servers, so the failure of either stops the other.`,
        fix: {
          label: `Disable quorum for ${resource.name}`,
          edit: (design) =>
            patchElement(design, resource.id, {
              quorum: 'off',
              ...(resource.fencing === 'dont-care' ? { fencing } : {}),
            }),
        },
      },
    ];
  },
});
