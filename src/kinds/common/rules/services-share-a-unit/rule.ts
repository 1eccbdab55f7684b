import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { SERVICE_PARTS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/services-share-a-unit',
  title: 'Two services share a systemd unit',
  severity: 'error',
  remedy: 'Run services of the same type on separate servers, including their standby servers, or delete one of them.',
  sources: [{ title: 'Pacemaker Explained, systemd resources and multiple-active' }, { title: 'systemd.unit(5)' }],
  field: 'serverId',
  claims: [SERVICE_PARTS],
  message(service, { all, others: [rival], index }) {
    const shared = all.filter(({ other }) => other.element.name === rival?.name);
    const [server] = shared.map(({ scope }) => formatName(index, scope)).sort();
    return `${service.name} and ${rival?.name} would both use ${shared[0]?.own.text} on ${server}.`;
  },
});
