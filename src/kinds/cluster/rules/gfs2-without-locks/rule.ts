import { patchElement } from '#core/edits/edit.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, formatStorageName } from '#kinds/common/index.ts';
import { mountingServers } from '../mountingServers.ts';

export const rule = defineRule({
  id: 'cluster/gfs2-without-locks',
  title: 'Shared GFS2 without locking',
  severity: 'error',
  effect: 'corrupts-data',
  remedy: 'Use DLM locking (lock_dlm) for the filesystem.',
  sources: [
    { title: 'gfs2(5)', url: 'https://manpages.debian.org/bookworm/gfs2-utils/gfs2.5.en.html' },
    { title: 'mkfs.gfs2(8)', url: 'https://manpages.debian.org/bookworm/gfs2-utils/mkfs.gfs2.8.en.html' },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    if (filesystem.fsType !== 'gfs2' || filesystem.locking !== 'lock_nolock') return [];
    const serverIds = mountingServers(filesystem, index);
    if (serverIds.length < 2) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} uses lock_nolock, so ${formatNames(serverIds.map((id) => index.get(id)))} mount it without any coordination.`,
        related: serverIds,
        fix: {
          label: `Use DLM locking for ${formatStorageName(filesystem, index)}`,
          edit: (design) => patchElement(design, filesystem.id, { locking: undefined }),
        },
      },
    ];
  },
});
