import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { QUORUM_VOTE } from '../../model/claims.ts';
import { isUnderReactor } from '../definePacemakerRule.ts';

export const rule = defineConflictRule({
  id: 'cluster/two-quorum-devices',
  title: 'More than one quorum device',
  severity: 'error',
  remedy: 'Keep only one quorum device.',
  sources: [{ title: 'corosync.conf(5), quorum.device' }],
  field: 'clusterId',
  claims: [QUORUM_VOTE],
  reports: ({ own }, index) => !isUnderReactor(own.element, index),
  message: (device, { others, index }) =>
    `${formatName(index, device.clusterId)} has more than one quorum device: ${formatNames([device, ...others])}.`,
});
