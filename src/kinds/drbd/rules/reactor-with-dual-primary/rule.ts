import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { usesDrbdQuorumManager } from '../../model/usesDrbdQuorumManager.ts';

export const rule = defineRule({
  id: 'drbd/reactor-with-dual-primary',
  title: 'drbd-reactor does not support dual-primary',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Make the resource single-primary, or use Pacemaker as the cluster manager.',
  sources: [
    {
      title: 'drbd-reactor, promoter.md, Promotion and Service Start',
      url: 'https://github.com/LINBIT/drbd-reactor/blob/master/doc/promoter.md',
    },
  ],
  field: 'mode',
  appliesTo: [Resource],
  check(resource, context) {
    if (resource.mode !== 'dual-primary' || !usesDrbdQuorumManager(resource, context)) return [];
    return [
      {
        message: `${resource.name} is dual-primary and requires locking and fencing, which drbd-reactor does not provide.`,
      },
    ];
  },
});
