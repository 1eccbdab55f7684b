import { defineRule } from '#core/rules/rule.ts';
import { dataMountOf } from '../../model/storage/dataMount.ts';
import { MAX_OWNERS_NAMED, ownersOf } from '../../model/services/dataOwners.ts';
import { Service } from '../../model/elements/index.ts';
import { runsOnOneServer } from '../runsOnOneServer.ts';

export const rule = defineRule({
  id: 'common/two-owners-of-one-data-set',
  title: 'Two active services use the same data directory',
  severity: 'error',
  effect: 'corrupts-data',
  remedy:
    'Run a single service that fails over between the servers, or give each service its own data and use application-level replication.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
    {
      title: 'MySQL reference manual, setting up multiple data directories',
      url: 'https://dev.mysql.com/doc/refman/8.4/en/multiple-data-directories.html',
    },
    { title: 'postconf(5), queue_directory', url: 'https://www.postfix.org/postconf.5.html#queue_directory' },
  ],
  field: 'dataPath',
  isInvariant: true,
  appliesTo: [Service],
  originFields: ['service.dataPath'],
  check(service, context) {
    const { index } = context;
    const owners = ownersOf(index).get(service.id);
    const mount = dataMountOf(service, service.serverId, index);
    if (!owners || !mount || owners.serverCount < 2) return [];
    if (owners.services.length <= MAX_OWNERS_NAMED && runsOnOneServer(owners.services, context)) return [];
    const others = owners.services.slice(0, MAX_OWNERS_NAMED).filter(({ id }) => id !== service.id);
    return [
      {
        message: `${service.name} is active on ${owners.serverNames} at the same time, using the same data in ${service.dataPath}.`,
        related: [mount.id, ...others.map(({ id }) => id)],
      },
    ];
  },
});
