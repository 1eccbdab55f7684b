import type { DesignIndex } from '#core/model/designIndex.ts';
import { Disk } from '../elements/disk.ts';

/** True if a disk is stated to be empty, and the design has no use for its device, under whatever element. */
export function isUnusedDisk({ serverId, device, content = 'empty' }: Disk, index: DesignIndex): boolean {
  const same = index.by(Disk, 'serverId', serverId).filter((disk) => disk.device === device);
  return content === 'empty' && same.every((disk) => disk.purpose === 'data' && index.referrers(disk.id).length === 0);
}
