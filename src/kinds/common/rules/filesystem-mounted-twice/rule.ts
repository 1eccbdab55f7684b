import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isClusterFilesystem } from '../../model/elements/filesystem.ts';
import { Filesystem, Mount } from '../../model/elements/index.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';
import { runsOnOneServer } from '../runsOnOneServer.ts';

export const rule = defineRule({
  id: 'common/filesystem-mounted-twice',
  title: 'Local filesystem mounted on two servers',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Use a single mount that fails over between the servers, or use a cluster filesystem.',
  sources: [
    { title: 'gfs2(5)' },
    { title: 'Red Hat, Configuring GFS2 file systems' },
    { title: 'Cyrus IMAP, storage considerations' },
  ],
  field: 'fsType',
  isInvariant: true,
  appliesTo: [Filesystem],
  check(filesystem, context) {
    const { index } = context;
    if (isClusterFilesystem(filesystem)) return [];
    const mounts = index.by(Mount, 'sourceId', filesystem.id);
    const servers = [...new Set(mounts.map(({ serverId }) => serverId))];
    if (servers.length < 2) return [];
    if (runsOnOneServer(mounts, context)) return [];
    const names = formatNames(servers.map((id) => index.get(id)));
    return [
      {
        message: `${formatStorageName(filesystem, index)} is mounted on ${names} at the same time, but ${filesystem.fsType} is not a cluster filesystem.`,
        related: mounts.map(({ id }) => id),
      },
    ];
  },
});
