import { patchElement } from '#core/edits/edit.ts';
import { isA } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isBelow, Mount } from '#kinds/common/index.ts';
import { NfsServer } from '../../model/elements.ts';
import { sharedDaemonOf } from '../../model/sharedDaemon.ts';
import { stateDirOf } from '../../model/stateDir.ts';

export const rule = defineRule({
  id: 'nas/nfs-state-outside-mount',
  title: 'NFS state directory does not fail over',
  severity: 'warning',
  remedy: 'Place the state directory within the mount that fails over with the NFS server.',
  sources: [
    { title: 'ocf_heartbeat_nfsserver(7), nfs_shared_infodir' },
    { title: 'ganesha-core-config(8), RecoveryRoot' },
    {
      title: 'RFC 8881, section 8.4.2: Server Failure and Recovery',
      url: 'https://www.rfc-editor.org/rfc/rfc8881#section-8.4.2',
    },
  ],
  appliesTo: [NfsServer],
  originFields: ['nfs-server.stateDir'],
  check(server, { index }) {
    if (sharedDaemonOf(server, index)) return [];
    const mount = index.find(Mount, server.mountId);
    const stateDir = stateDirOf(server, index);
    if (!mount || (isBelow(stateDir, mount.path) && !isBelow(mount.path, stateDir))) return [];
    return [
      {
        message: `${server.name} stores client and lock state in ${stateDir}, which is not a subdirectory of ${mount.path}. The state is unavailable after a failover.`,
        related: [mount.id],
        fix: {
          label: `Move the state directory of ${server.name} to ${mount.path}`,
          edit: (design) => {
            const now = design.elements[server.id];
            const isSame = isA(NfsServer, now) && now.stateDir === server.stateDir;
            return isSame ? patchElement(design, server.id, { stateDir: undefined }) : design;
          },
        },
      },
    ];
  },
});
