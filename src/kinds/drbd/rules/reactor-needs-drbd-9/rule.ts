import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { usesDrbdQuorumManager } from '../../model/usesDrbdQuorumManager.ts';

export const rule = defineRule({
  id: 'drbd/reactor-needs-drbd-9',
  title: 'drbd-reactor requires DRBD 9',
  severity: 'error',
  remedy: 'Use DRBD 9, or use Pacemaker as the cluster manager.',
  sources: [
    {
      title: 'drbd-reactor, promoter.md, DRBD resource configuration',
      url: 'https://github.com/LINBIT/drbd-reactor/blob/master/doc/promoter.md',
    },
  ],
  field: 'generation',
  appliesTo: [Resource],
  originFields: ['drbd-resource.generation'],
  check(resource, context) {
    if (resource.generation === '9' || !usesDrbdQuorumManager(resource, context)) return [];
    return [
      {
        message: `drbd-reactor manages ${resource.name}, but DRBD 8.4 provides neither the quorum nor the events that drbd-reactor requires.`,
      },
    ];
  },
});
