import { patchElement } from '#core/edits/edit.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, isClusterFilesystem, formatStorageName } from '#kinds/common/index.ts';
import { mountingServers } from '../mountingServers.ts';

export const rule = defineRule({
  id: 'cluster/journals-fewer-than-servers',
  title: 'Fewer journals than servers',
  severity: 'error',
  effect: 'prevents-failover',
  remedy: 'Configure one journal or slot for each server that mounts the filesystem, or leave the number empty.',
  sources: [
    { title: 'mkfs.gfs2(8)', url: 'https://manpages.debian.org/bookworm/gfs2-utils/mkfs.gfs2.8.en.html' },
    { title: 'mkfs.ocfs2(8)', url: 'https://manpages.debian.org/bookworm/ocfs2-tools/mkfs.ocfs2.8.en.html' },
    { title: 'gfs2(5)', url: 'https://manpages.debian.org/bookworm/gfs2-utils/gfs2.5.en.html' },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { index }) {
    if (filesystem.journals === undefined || !isClusterFilesystem(filesystem)) return [];
    const serverIds = mountingServers(filesystem, index);
    if (serverIds.length <= filesystem.journals) return [];
    const servers = formatNames(serverIds.map((id) => index.get(id)));
    return [
      {
        message: `${formatStorageName(filesystem, index)} is mounted on ${serverIds.length} servers (${servers}) but has journals or slots for only ${filesystem.journals}.`,
        related: serverIds,
        fix: {
          label: `Add a journal or slot for every server of ${formatStorageName(filesystem, index)}`,
          edit: (design) => patchElement(design, filesystem.id, { journals: undefined }),
        },
      },
    ];
  },
});
