import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { presetOf, servicesOn } from '#kinds/common/index.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/volume-under-database',
  title: 'Database or LDAP directory on GlusterFS',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Store the data on a local filesystem with application-level replication, or on DRBD.',
  risk: 'A database is slow on GlusterFS, and each server caches its files separately, so they can become inconsistent. Block storage, such as DRBD or a SAN, avoids that.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
    {
      title: 'Gluster docs, Tuning volume options: group db-workload',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Tuning-Volume-Options/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const stores = servicesOn(volume, index).filter((service) => presetOf(service).data === 'database');
    if (stores.length === 0) return [];
    return [
      {
        message: `Each commit of ${formatNames(stores)} waits for a write to all bricks of ${volume.name}, and each client caches memory-mapped files independently.`,
        related: stores.map(({ id }) => id),
      },
    ];
  },
});
