import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isFloating } from '#kinds/common/index.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { Resource } from '../../model/elements.ts';
import { isSwitchedManually } from '../../model/isSwitchedManually.ts';
import { quorumPolicyOf } from '../../model/quorumPolicy.ts';
import { mountsOfResource } from '../mountsOfResource.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/fencing-resource-only',
  title: 'Writes continue while the peer is being fenced',
  severity: 'info',
  remedy: 'If the cluster has node fencing, set the fencing policy to resource-and-stonith.',
  sources: [{ title: 'ocf_linbit_drbd(7), fencing' }, { title: 'drbd.conf(5), fencing' }],
  appliesTo: [Resource],
  originFields: ['drbd-resource.fencing'],
  check(resource, context) {
    const { index, managers } = context;
    if (isSwitchedManually(resource, { index, managers })) return [];
    // Dual-primary is covered by a separate rule, and protocol A does not support the stronger policy.
    if (resource.fencing !== 'resource-only' || runsDualPrimary(resource, context) || resource.protocol === 'A')
      return [];
    if (quorumPolicyOf(resource, diskfulReplicas(resource.id, index).length) !== 'off') return [];
    const moving = mountsOfResource(resource.id, index).filter(isFloating);
    if (moving.length === 0) return [];
    return [
      {
        message: `${resource.name} uses the fencing policy resource-only. The primary continues to accept writes to ${formatNames(moving)} while the peer can still be promoted.`,
        related: moving.map(({ id }) => id),
      },
    ];
  },
});
