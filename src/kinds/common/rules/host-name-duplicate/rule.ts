import type { DesignIndex } from '#core/model/designIndex.ts';
import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/host-name-duplicate',
  title: 'Duplicate hostname',
  severity: 'error',
  remedy: 'Assign a unique hostname to each server.',
  sources: [{ title: 'hostname(7)' }, { title: 'drbd.conf(5), on' }, { title: 'corosync.conf(5), nodelist' }],
  field: 'hostName',
  appliesTo: [Server],
  originFields: ['server.hostName'],
  scope: 'design',
  check(server, { index }) {
    const same = findSharers(server, index);
    const alike = findAlike(server, index);
    return [
      { others: same, fact: 'which is also used by' },
      { others: alike, fact: 'which differs only in its domain from the hostname of' },
    ].flatMap(({ others, fact }) =>
      others.length === 0
        ? []
        : [
            {
              message: `${server.name} has the hostname ${server.hostName}, ${fact} ${formatNames(others)}.`,
              related: others.map(({ id }) => id),
            },
          ],
    );
  },
});

/** The servers whose hostnames clash with this one. drbdadm equates a short name with an FQDN that starts with it, but not two FQDNs. */
function findAlike({ hostName }: Server, index: DesignIndex): readonly Server[] {
  const name = hostName.toLowerCase();
  const [label = '', ...domain] = name.split('.');
  const found = domain.length > 0 ? byShortName(index).get(label) : byFirstLabel(index).get(name);
  return (found ?? []).slice(0, MAX_NAMED);
}

const MAX_NAMED = 8;

const byShortName = elementsByKey(Server, ({ hostName }) =>
  hostName === '' || hostName.includes('.') ? [] : [hostName.toLowerCase()],
);
const byFirstLabel = elementsByKey(Server, ({ hostName }) =>
  hostName.includes('.') ? [hostName.toLowerCase().split('.')[0] ?? ''] : [],
);

const findSharers = findDuplicates(Server, ({ hostName }) => (hostName === '' ? [] : [hostName.toLowerCase()]));
