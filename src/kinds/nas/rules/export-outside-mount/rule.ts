import { isA } from '#core/model/element.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isBelow, Mount } from '#kinds/common/index.ts';
import { Export, NfsServer } from '../../model/elements.ts';
import { nfsHostOf } from '../../model/nfsHosts.ts';

export const rule = defineRule({
  id: 'nas/export-outside-mount',
  title: 'Export path outside the mount of the NFS server',
  severity: 'error',
  effect: 'strands-data',
  remedy: 'Choose a directory within the mount that the NFS server exports.',
  sources: [{ title: 'exports(5)' }, { title: 'ocf_heartbeat_exportfs(7), directory' }],
  field: 'path',
  appliesTo: [Export],
  check(element, { index }) {
    const server = nfsHostOf(element, index);
    const mount = isA(NfsServer, server) ? index.find(Mount, server.mountId) : undefined;
    if (!server || !mount || element.path === '' || isBelow(element.path, mount.path)) return [];
    return [
      {
        message: `The path of ${element.name}, ${element.path}, is outside ${mount.path}, the mount that fails over with its NFS server.`,
        related: [mount.id],
        affected: [element.id, server.id],
      },
    ];
  },
});
