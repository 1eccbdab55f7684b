import { printSize } from '#core/model/size.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk, Filesystem, formatStorageName } from '#kinds/common/index.ts';
import { possibleServers } from '../mountingServers.ts';

export const rule = defineRule({
  id: 'cluster/journals-do-not-fit',
  title: 'GFS2 journals do not fit on the device',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Use fewer or smaller journals, or enlarge the filesystem.',
  sources: [{ title: 'mkfs.gfs2(8)', url: 'https://manpages.debian.org/bookworm/gfs2-utils/mkfs.gfs2.8.en.html' }],
  field: 'journals',
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    const size = filesystem.size ?? index.find(Disk, filesystem.backingId)?.size;
    if (filesystem.fsType !== 'gfs2' || size === undefined) return [];
    const count = filesystem.journals ?? possibleServers(filesystem, index).length;
    const each = filesystem.journalSize ?? LEAST_JOURNAL;
    const total = count * each * MIB;
    const needed = total < UNCHECKED ? 2 * total : total;
    if (size >= needed) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} has a size of ${printSize(size)}, but ${count} journals of ${each} MiB require at least ${printSize(needed)}.`,
      },
    ];
  },
});

const MIB = 1024 ** 2;
/** The smallest default journal size of mkfs.gfs2, in MiB. */
const LEAST_JOURNAL = 8;
/** From this total journal size (bytes), mkfs.gfs2 3.5 only checks that the journals fit, not that half the device remains for data. */
const UNCHECKED = 4_096 * MIB;
