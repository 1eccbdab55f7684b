import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatNames, joinNames } from '#core/rules/formatNames.ts';
import { SERVICE_PORTS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'common/port-used-twice',
  title: 'Port used twice on a server',
  severity: 'warning',
  remedy:
    'Change the ports, or run the services on separate servers. If they listen on different addresses, waive this finding.',
  sources: [{ title: 'ip(7), bind: EADDRINUSE' }],
  field: 'ports',
  claims: [SERVICE_PORTS],
  yieldsTo: ['common/services-share-a-unit'],
  // A port that is a field of its own has a rule that can assign another.
  reports: ({ other }) => other.type.field === undefined,
  message({ name }, { all, names, index }) {
    const ports = [...new Set(all.map(({ own }) => own.text))];
    const servers = formatNames([...new Set(all.map(({ scope }) => index.get(scope)))]);
    return `${name} shares ${ports.length > 1 ? 'the ports' : 'the port'} ${joinNames(ports)} with ${names} on ${servers}.`;
  },
});
