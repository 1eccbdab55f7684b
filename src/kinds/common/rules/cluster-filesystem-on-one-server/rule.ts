import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isFloating } from '../../model/storage/dataMount.ts';
import { isClusterFilesystem } from '../../model/elements/filesystem.ts';
import { Filesystem, Mount } from '../../model/elements/index.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

export const rule = defineRule({
  id: 'common/cluster-filesystem-on-one-server',
  title: 'Cluster filesystem mounted on only one server',
  severity: 'warning',
  remedy: 'Use XFS or ext4, or also mount the filesystem on the second server.',
  sources: [{ title: 'gfs2(5)' }, { title: 'Red Hat, Configuring GFS2 file systems' }],
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    const mounts = index.by(Mount, 'sourceId', filesystem.id);
    const servers = new Set(mounts.map(({ serverId }) => serverId));
    if (!isClusterFilesystem(filesystem) || servers.size !== 1 || mounts.some(isFloating)) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} is a cluster filesystem but is mounted only on ${formatNames([...servers].map((id) => index.get(id)))}.`,
        related: mounts.map(({ id }) => id),
      },
    ];
  },
});
