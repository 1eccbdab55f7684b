import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, formatStorageName } from '#kinds/common/index.ts';

export const rule = defineRule({
  id: 'cluster/journal-size-out-of-range',
  title: 'GFS2 journal size out of range',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Leave the journal size empty, or set it to a value from 8 to 1024 MiB.',
  sources: [{ title: 'mkfs.gfs2(8)', url: 'https://manpages.debian.org/bookworm/gfs2-utils/mkfs.gfs2.8.en.html' }],
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    const size = filesystem.journalSize;
    if (filesystem.fsType !== 'gfs2' || size === undefined || (size >= 8 && size <= 1_024)) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} has a journal size of ${size} MiB, but mkfs.gfs2 accepts only 8 to 1024 MiB.`,
        fix: {
          label: `Use the default journal size for ${formatStorageName(filesystem, index)}`,
          edit: (design) => patchElement(design, filesystem.id, { journalSize: undefined }),
        },
      },
    ];
  },
});
