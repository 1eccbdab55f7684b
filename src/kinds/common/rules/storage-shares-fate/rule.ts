import { defineRule } from '#core/rules/rule.ts';
import { FailureDomain, Site } from '../../model/elements/index.ts';
import { simulateFailures, reportSharedFailureDomain } from '../singlePoints.ts';

export const rule = defineRule<Site | FailureDomain>({
  id: 'common/storage-shares-fate',
  title: 'Storage system shares a failure domain with a server that uses it',
  severity: 'warning',
  labSeverity: 'info',
  remedy:
    'Move the storage system to a failure domain of its own with redundant parts, or replicate the data between the servers instead.',
  sources: [{ title: 'Clusters from Scratch, introduction' }],
  appliesTo: [Site, FailureDomain],
  scope: 'design',
  prepare: simulateFailures,
  check: reportSharedFailureDomain,
});
