import type { Filesystem } from '../elements/index.ts';

/** The mkfs.xfs(8) arguments for the maximum percentage of space used by inodes. Empty if the design uses the default. */
export function inodeShareOptions({ fsType, inodeShare }: Filesystem): readonly string[] {
  return fsType === 'xfs' && inodeShare !== undefined ? ['-i', `maxpct=${inodeShare}`] : [];
}
