import { isA } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isBelow } from '#kinds/common/index.ts';
import { Export, NfsServer } from '../../model/elements.ts';
import { nfsHostOf } from '../../model/nfsHosts.ts';
import { sharedDaemonOf } from '../../model/sharedDaemon.ts';
import { stateDirOf } from '../../model/stateDir.ts';

export const rule = defineRule({
  id: 'nas/nfs-state-exported',
  title: 'NFS state directory is inside an export',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Export subdirectories of the mount, and keep the state directory outside them.',
  sources: [
    { title: 'ocf_heartbeat_nfsserver(7), nfs_shared_infodir' },
    { title: 'ganesha-core-config(8), RecoveryRoot' },
  ],
  appliesTo: [Export],
  originFields: ['nfs-server.stateDir'],
  check(element, { index }) {
    const server = nfsHostOf(element, index);
    if (!isA(NfsServer, server) || sharedDaemonOf(server, index) || !element.path.startsWith('/')) return [];
    const stateDir = stateDirOf(server, index);
    if (!isBelow(stateDir, element.path)) return [];
    return [
      {
        message: `${element.name} contains ${stateDir}, the state directory of ${server.name}, so clients can modify or delete the lock state.`,
        related: [server.id],
      },
    ];
  },
});
