import { patchElement } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { MAX_LISTED, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount } from '#kinds/common/index.ts';
import { bricksOf } from '../../model/brickSets.ts';
import { GlusterVolume, Peer } from '../../model/elements.ts';
import { backupServersIn } from '../../model/mountOptions.ts';

export const rule = defineRule({
  id: 'gluster/mount-without-backup-server',
  title: 'No backup volfile servers',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'List the other servers in the pool in the backup-volfile-servers option of the mounts.',
  sources: [
    {
      title: 'Gluster docs, Setting up clients',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Clients/',
    },
    { title: 'mount.glusterfs(8), backup-volfile-servers' },
  ],
  appliesTo: [GlusterVolume],
  originFields: ['gluster-volume.backupServers'],
  check(volume, { index }) {
    if (volume.backupServers !== 'none' || !hasSeveralServers(volume, index)) return [];
    const mounts = index
      .by(Mount, 'sourceId', volume.id)
      .filter(({ options }) => options.every((option) => backupServersIn(option) === undefined));
    if (mounts.length === 0) return [];
    return [
      {
        message: `${volume.name} has no backup volfile server for ${formatNames(mounts)}. If a client boots while the listed server is down, the mount fails.`,
        related: mounts.slice(0, MAX_LISTED).map(({ id }) => id),
        fix: {
          label: `Add backup volfile servers to the mounts of ${volume.name}`,
          edit: (design) => patchElement(design, volume.id, { backupServers: undefined }),
        },
      },
    ];
  },
});

function hasSeveralServers(volume: GlusterVolume, index: DesignIndex): boolean {
  const holders = [...index.by(Peer, 'poolId', volume.poolId), ...bricksOf(index, volume)];
  return new Set(holders.map(({ serverId }) => serverId)).size > 1;
}
