import { defineElement, type ElementOf } from '#core/model/element.ts';
import { field } from '#core/model/field.ts';
import { storageRef } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';

export const Filesystem = defineElement(
  'filesystem',
  { label: 'Filesystem', summary: 'A filesystem on a block device.', parents: ['backingId'] },
  {
    backingId: field(storageRef('cascade'), { label: 'Block device' }),
    fsType: field(z.enum(['ext4', 'xfs', 'gfs2', 'ocfs2']), {
      label: 'Type',
      help: 'Only GFS2 and OCFS2 can be mounted on several servers simultaneously.',
      source: 'gfs2(5)',
      options: { ext4: 'ext4', xfs: 'XFS', gfs2: 'GFS2 (cluster)', ocfs2: 'OCFS2 (cluster)' },
    }),
    logicalVolume: field(z.string().max(100).optional(), {
      label: 'Logical volume',
      help: 'Applies if the block device has a volume group. The first volume is named data by default.',
      source: 'lvcreate(8)',
      advanced: true,
    }),
    size: field(z.int().min(1).optional(), {
      label: 'Size',
      example: {},
      fact: true,
      unit: 'bytes',
      help: 'Default: the size of the block device, or an equal share of the free space in its volume group.',
      advanced: true,
    }),
    journals: field(z.int().min(1).max(255).optional(), {
      label: 'Journals or node slots',
      help: 'The number of servers that can mount it simultaneously. Default: the number of servers that mount it.',
      source: 'mkfs.gfs2(8), -j; mkfs.ocfs2(8), -N',
      when: { field: 'fsType', is: ['gfs2', 'ocfs2'] },
      advanced: true,
    }),
    journalSize: field(z.int().min(1).max(4_096).optional(), {
      label: 'Journal size',
      unit: 'MiB',
      source: 'mkfs.gfs2(8), -J',
      when: { field: 'fsType', is: ['gfs2'] },
      advanced: true,
    }),
    inodeShare: field(z.int().min(1).max(100).optional(), {
      label: 'Maximum inode space (%)',
      help: 'Default: chosen by mkfs.xfs.',
      source: 'mkfs.xfs(8), -i maxpct',
      when: { field: 'fsType', is: ['xfs'] },
      advanced: true,
    }),
    locking: field(z.enum(['lock_dlm', 'lock_nolock']).optional(), {
      label: 'Lock protocol',
      source: 'gfs2(5), lockproto',
      when: { field: 'fsType', is: ['gfs2'] },
      advanced: true,
    }),
    clusterStack: field(z.enum(['pcmk', 'o2cb']).optional(), {
      label: 'Cluster stack',
      help: 'The stack that provides cluster membership. Default: Pacemaker.',
      source: 'mkfs.ocfs2(8), --cluster-stack',
      options: { pcmk: 'Pacemaker with DLM', o2cb: 'O2CB (separate membership)' },
      when: { field: 'fsType', is: ['ocfs2'] },
      advanced: true,
    }),
  },
);
export type Filesystem = ElementOf<typeof Filesystem>;

/** True for filesystems that several servers may mount at once. */
export function isClusterFilesystem(filesystem: Filesystem): boolean {
  return filesystem.fsType === 'gfs2' || filesystem.fsType === 'ocfs2';
}

/**
 * True for filesystems that lock through DLM, which Pacemaker starts. OCFS2 can use O2CB instead, which has its own membership
 * and self-fencing (ocfs2(7), o2cb(7)).
 */
export function usesDlm(filesystem: Filesystem): boolean {
  return isClusterFilesystem(filesystem) && !usesO2cb(filesystem);
}

/** After this time without a heartbeat, a node is dead. It is long, so that a server does not reset itself while I/O waits for a fenced peer or for another path. */
export const O2CB_DEAD_SECONDS = 120;

export function usesO2cb({ fsType, clusterStack }: Filesystem): boolean {
  return fsType === 'ocfs2' && clusterStack === 'o2cb';
}
