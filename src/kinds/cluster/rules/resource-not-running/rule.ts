import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { stopResources } from '../stopResources.ts';

export const rule = defineFileRule({
  id: 'cluster/resource-not-running',
  title: 'Pacemaker reports a resource that is not running',
  severity: 'warning',
  effect: 'prevents-start',
  remedy:
    'Resolve the failed actions and offline nodes first. If there are none, find the constraint that prevents it with crm_simulate --live-check --show-scores. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Pacemaker Administration, Troubleshooting Cluster Problems' }, { title: 'crm_simulate(8)' }],
  isObserved: true,
  effectOf: stopResources,
});
