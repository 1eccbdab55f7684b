import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, Mount } from '#kinds/common/index.ts';
import { Cluster } from '../../model/elements.ts';
import { isClusterName } from '../../model/isClusterName.ts';
import { membersByName } from '../membersByName.ts';

export const rule = defineRule({
  id: 'cluster/cluster-name-too-long-for-ocfs2',
  title: 'Cluster name too long for OCFS2',
  severity: 'error',
  remedy: 'Choose a cluster name of at most 16 characters.',
  sources: [
    {
      title: 'mkfs.ocfs2(8), --cluster-name',
      url: 'https://manpages.debian.org/bookworm/ocfs2-tools/mkfs.ocfs2.8.en.html',
    },
  ],
  field: 'clusterName',
  appliesTo: [Cluster],
  originFields: ['cluster.clusterName'],
  check(cluster, { index }) {
    if (!isClusterName(cluster.clusterName) || cluster.clusterName.length <= 16) return [];
    const mounts = membersByName(cluster.id, index).flatMap(({ serverId }) => index.by(Mount, 'serverId', serverId));
    const onOcfs2 = mounts.filter(({ sourceId }) => index.find(Filesystem, sourceId)?.fsType === 'ocfs2');
    if (onOcfs2.length === 0) return [];
    return [
      {
        message: `The cluster name ${cluster.clusterName} has ${cluster.clusterName.length} characters, but OCFS2 (used by ${formatNames(onOcfs2)}) allows only 16.`,
        related: onOcfs2.map(({ id }) => id),
      },
    ];
  },
});
