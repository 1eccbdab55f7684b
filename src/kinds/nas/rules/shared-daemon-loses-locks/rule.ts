import { MAX_LISTED, apartFrom, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { NfsServer } from '../../model/elements.ts';
import { sharedDaemonOf } from '../../model/sharedDaemon.ts';

export const rule = defineRule({
  id: 'nas/shared-daemon-loses-locks',
  title: 'Cloned NFS daemon loses locks in a failover',
  severity: 'warning',
  labSeverity: 'info',
  remedy:
    'If clients rely on file locks, keep one NFS server on these nodes and move all exports to it. Otherwise, waive this finding.',
  sources: [
    { title: 'ocf_heartbeat_nfsserver(7), nfs_shared_infodir' },
    {
      title: 'RFC 8881, section 8.4.2: Server Failure and Recovery',
      url: 'https://www.rfc-editor.org/rfc/rfc8881#section-8.4.2',
    },
  ],
  appliesTo: [NfsServer],
  check(server, { index }) {
    const servers = sharedDaemonOf(server, index)?.servers ?? [];
    const others = servers.slice(0, MAX_LISTED + 1).filter(({ id }) => id !== server.id);
    if (others.length === 0) return [];
    return [
      {
        message: `${server.name} shares a cloned NFS daemon with ${formatNames(others.map((other) => apartFrom(server, other, index)))}. Lock state stays on each node, so clients lose their locks when the exports move.`,
        related: others.map(({ id }) => id).sort(),
      },
    ];
  },
});
