import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { usesDrbdQuorumManager } from '../../model/usesDrbdQuorumManager.ts';

export const rule = defineRule({
  id: 'drbd/reactor-with-fencing-policy',
  title: 'Pacemaker fencing policy used with drbd-reactor',
  severity: 'error',
  remedy: 'Set the fencing policy to dont-care, and rely on DRBD quorum.',
  sources: [
    { title: 'drbd.conf(5), fencing' },
    {
      title: 'drbd-reactor, promoter.md, DRBD resource configuration',
      url: 'https://github.com/LINBIT/drbd-reactor/blob/master/doc/promoter.md',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.fencing'],
  check(resource, context) {
    if (resource.generation !== '9' || resource.fencing === 'dont-care' || !usesDrbdQuorumManager(resource, context))
      return [];
    const isSafe = resource.quorum !== 'off' && resource.mode === 'single-primary';
    return [
      {
        message: `${resource.name} is managed by drbd-reactor but has the fencing policy ${resource.fencing}, whose handlers require Pacemaker.`,
        fix: isSafe
          ? {
              label: `Set the fencing policy of ${resource.name} to dont-care`,
              edit: (design) => patchElement(design, resource.id, { fencing: 'dont-care' }),
            }
          : undefined,
      },
    ];
  },
});
