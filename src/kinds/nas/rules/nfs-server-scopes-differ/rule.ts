import { TARGET_OS } from '#core/model/design.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Export, NfsServer } from '../../model/elements.ts';
import { agentSupportsScope } from '../../model/serverScope.ts';
import { sharedDaemonOf } from '../../model/sharedDaemon.ts';

export const rule = defineRule({
  id: 'nas/nfs-server-scopes-differ',
  title: 'NFS server scope differs between nodes',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Use NFS-Ganesha, or a target OS with resource-agents 4.10 or later.',
  sources: [
    { title: 'ocf_heartbeat_nfsserver(7), nfs_server_scope' },
    {
      title: 'RFC 8881, section 8.4.2.1: State Reclaim',
      url: 'https://www.rfc-editor.org/rfc/rfc8881#section-8.4.2.1',
    },
  ],
  appliesTo: [NfsServer],
  check(server, { design, index }) {
    if (sharedDaemonOf(server, index)) return [];
    const speaks4 = index.by(Export, 'filerId', server.id).some(({ version }) => version !== '3');
    if (server.implementation !== 'kernel' || !speaks4 || agentSupportsScope(design.targetOs)) return [];
    return [
      {
        message: `On ${TARGET_OS[design.targetOs]}, each node of ${server.name} has a different server scope, so NFSv4 clients lose their locks in a failover.`,
      },
    ];
  },
});
