import { patchElement } from '#core/edits/edit.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, formatStorageName, Mount, removeOptions } from '#kinds/common/index.ts';
import { mountingServers } from '../mountingServers.ts';

/** The mount option that overrides the lock protocol in the superblock. */
const NO_LOCKS = 'lockproto=lock_nolock';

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
    if (filesystem.fsType !== 'gfs2') return [];
    const mounts = index.by(Mount, 'sourceId', filesystem.id).filter(({ options }) => options.includes(NO_LOCKS));
    if (filesystem.locking !== 'lock_nolock' && mounts.length === 0) return [];
    const serverIds = mountingServers(filesystem, index);
    if (serverIds.length < 2) return [];
    return [
      {
        message: `${formatStorageName(filesystem, index)} uses lock_nolock, so ${formatNames(serverIds.map((id) => index.get(id)))} mount it without any coordination.`,
        related: serverIds,
        fix: {
          label: `Use DLM locking for ${formatStorageName(filesystem, index)}`,
          edit: (design, newId) =>
            mounts.reduce(
              (next, { id }) => removeOptions(id, [NO_LOCKS])(next, newId),
              patchElement(design, filesystem.id, { locking: undefined }),
            ),
        },
      },
    ];
  },
});
