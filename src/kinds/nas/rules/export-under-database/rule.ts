import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { presetOf, servicesOn } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/export-under-database',
  title: 'Database or LDAP directory on NFS',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Store the data on a local filesystem with application-level replication, or on DRBD or a LUN.',
  risk: 'A database is slower on NFS, and can be damaged if a lock is lost. Block storage, such as DRBD or a SAN, avoids that.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
    {
      title: 'MySQL reference manual, optimizing disk I/O: using NFS',
      url: 'https://dev.mysql.com/doc/refman/8.0/en/disk-issues.html',
    },
    { title: 'LMDB documentation, caveats: remote filesystems' },
  ],
  appliesTo: [Export],
  check(element, { index }) {
    const stores = servicesOn(element, index).filter((service) => presetOf(service).data === 'database');
    if (stores.length === 0) return [];
    return [
      {
        message: `Each commit of ${formatNames(stores)} waits for the NFS server of ${element.name}. If a lock is lost, a second instance can start on the same files.`,
        related: stores.map(({ id }) => id),
      },
    ];
  },
});
