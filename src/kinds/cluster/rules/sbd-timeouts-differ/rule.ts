import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { SBD_HEADER } from '../../model/claims.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';

export const rule = defineConflictRule({
  id: 'cluster/sbd-timeouts-differ',
  title: 'Clusters share an SBD disk with different timeouts',
  severity: 'error',
  effect: 'prevents-fencing',
  remedy: 'Give each cluster its own SBD disk, or the same watchdog timeout and wait time.',
  sources: [{ title: 'sbd(8), create' }],
  field: 'watchdogTimeout',
  claims: [SBD_HEADER],
  reports: ({ own }, index) => !isUnderReactor(own.element, index),
  message: ({ name }, { all, names, index }) =>
    `${name} shares ${formatNames([...new Set(all.map(({ own }) => index.get(own.text)))])} with ${names} of another cluster, but has other timeouts. The disk stores only one set.`,
});
