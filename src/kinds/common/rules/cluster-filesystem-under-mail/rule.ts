import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isClusterFilesystem } from '../../model/elements/filesystem.ts';
import { Filesystem, Mount } from '../../model/elements/index.ts';
import { storedData } from '../../model/storage/storedData.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

export const rule = defineRule({
  id: 'common/cluster-filesystem-under-mail',
  title: 'Mail or database on a cluster filesystem',
  severity: 'info',
  remedy:
    'Give each of these services a local filesystem that fails over with it, unless several servers need access to its files.',
  risk: 'Mail and databases are slow on a filesystem that several servers share, because the servers pass locks to each other. A filesystem of their own, which moves with them, would be faster.',
  sources: [
    {
      title: 'Red Hat, Configuring GFS2 file systems, node locking',
      url: 'https://docs.redhat.com/en/documentation/red_hat_enterprise_linux/9/html/configuring_gfs2_file_systems/index',
    },
    {
      title: 'Cyrus IMAP, storage considerations: many small files',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    if (!isClusterFilesystem(filesystem)) return [];
    const mounts = index.by(Mount, 'sourceId', filesystem.id);
    if (new Set(mounts.map(({ serverId }) => serverId)).size < 2) return [];
    const services = (storedData(index).get(filesystem.id)?.services ?? []).filter(({ role }) => role !== 'web');
    if (services.length === 0) return [];
    return [
      {
        message: `The many small or memory-mapped files of ${formatNames(services)} are stored on ${formatStorageName(filesystem, index)}, where each lock may have to be acquired from another server.`,
        related: services.map(({ id }) => id),
      },
    ];
  },
});
