import { formatNames, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, Mount, Server } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/hard-mount-unwatched',
  title: 'Hard mount is not monitored',
  severity: 'info',
  remedy: 'Monitor the mount externally, and raise an alert when it stops responding.',
  sources: [{ title: 'nfs(5), hard' }],
  appliesTo: [Mount],
  originFields: ['export.recovery'],
  check(mount, { index }) {
    if (index.find(Export, mount.sourceId)?.recovery !== 'hard') return [];
    const unwatched = candidateServersOf(mount)
      .flatMap((id) => index.find(Server, id) ?? [])
      .filter(({ monitoring }) => monitoring === 'none');
    if (unwatched.length === 0) return [];
    return [
      {
        message: `${formatQualifiedName(mount, index)} blocks indefinitely if the NFS server stops responding, and monitoring is disabled on ${formatNames(unwatched)}.`,
        related: unwatched.map(({ id }) => id),
      },
    ];
  },
});
