import { defineRule } from '#core/rules/rule.ts';
import { Filesystem } from '../../model/elements/index.ts';
import { storedData } from '../../model/storage/storedData.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

const TIB = 1024 ** 4;

export const rule = defineRule({
  id: 'common/too-few-inodes',
  title: 'Not enough inodes',
  severity: 'warning',
  remedy:
    'For existing XFS, increase the inode percentage with xfs_growfs -m. For a new filesystem, increase the size or allocate more inodes with mkfs.xfs -i maxpct or mke2fs -i.',
  sources: [
    { title: 'xfs_growfs(8), -m', url: 'https://man7.org/linux/man-pages/man8/xfs_growfs.8.html' },
    { title: 'mkfs.xfs(8), -i maxpct', url: 'https://man7.org/linux/man-pages/man8/mkfs.xfs.8.html' },
    { title: 'mke2fs.conf(5), inode_ratio', url: 'https://man7.org/linux/man-pages/man5/mke2fs.conf.5.html' },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { index, paths }) {
    const files = storedData(index).get(filesystem.id)?.files;
    const size = files === undefined ? undefined : paths.sizeOf(filesystem.id);
    const most = size === undefined ? undefined : inodesOf(filesystem, size);
    if (files === undefined || most === undefined || files <= most) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} has inodes for about ${formatCount(most)} files, but its services store ${formatCount(files)}.`,
      },
    ];
  },
});

/**
 * The maximum number of files. XFS allocates 512-byte inodes in the specified percentage of the space, by default 25%
 * below 1 TiB, 5% below 50 TiB and 1% above (mkfs.xfs(8)). ext4 gets one inode per 16 KiB, 32 KiB (from 4 TiB) or 64
 * KiB (from 16 TiB; mke2fs(8), -T). GFS2 and OCFS2 allocate inodes on demand.
 */
function inodesOf({ fsType, inodeShare }: Filesystem, size: number): number | undefined {
  const usual = size < TIB ? 25 : size < 50 * TIB ? 5 : 1;
  if (fsType === 'xfs') return ((inodeShare ?? usual) * size) / 100 / 512;
  if (fsType === 'ext4') return size / ((size < 4 * TIB ? 16 : size < 16 * TIB ? 32 : 64) * 1024);
  return undefined;
}

/** A count for a message: "65.5 million", "900". */
function formatCount(count: number): string {
  return count >= 1_000_000 ? `${Number((count / 1_000_000).toPrecision(3))} million` : String(Math.floor(count));
}
