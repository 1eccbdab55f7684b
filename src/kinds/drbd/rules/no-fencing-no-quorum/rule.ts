import { patchElement } from '#core/edits/edit.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isFloating } from '#kinds/common/index.ts';
import { Resource } from '../../model/elements.ts';
import { isSwitchedManually } from '../../model/isSwitchedManually.ts';
import { usesDrbdQuorumManager } from '../../model/usesDrbdQuorumManager.ts';
import { mountsOfResource } from '../mountsOfResource.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/no-fencing-no-quorum',
  title: 'Automatic failover without fencing or quorum',
  severity: 'error',
  labSeverity: 'warning',
  effect: 'risks-split-brain',
  remedy: 'Set a fencing policy, or enable DRBD quorum with three servers.',
  sources: [
    { title: 'ocf_linbit_drbd(7), fencing' },
    {
      title: "DRBD user's guide, quorum",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-feature-quorum',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.fencing'],
  check(resource, context) {
    const { index, managers } = context;
    const hasQuorum = resource.generation === '9' && resource.quorum !== 'off';
    if (runsDualPrimary(resource, context) || resource.fencing !== 'dont-care' || hasQuorum) return [];
    // drbd-reactor uses only quorum and is covered by a separate rule.
    if (usesDrbdQuorumManager(resource, { index, managers })) return [];
    if (isSwitchedManually(resource, { index, managers })) return [];
    const moving = mountsOfResource(resource.id, index).filter(isFloating);
    if (moving.length === 0) return [];
    // The stronger policy suspends writes until the peer is fenced.
    const isUnfenced = moving.some(({ serverId }) => managerOn(serverId, managers)?.isFencingOff);
    const fencing = resource.protocol === 'A' || isUnfenced ? 'resource-only' : 'resource-and-stonith';
    return [
      {
        message: `Failover of ${formatNames(moving)} is automatic, but ${resource.name} has neither a fencing policy nor quorum.`,
        related: moving.map(({ id }) => id),
        fix: {
          label: `Set the fencing policy of ${resource.name} to ${fencing}`,
          edit: (design) => patchElement(design, resource.id, { fencing }),
        },
      },
    ];
  },
});
