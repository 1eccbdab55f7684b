import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/nfs-3-locks',
  title: 'NFSv3 locks can be lost in a failover',
  severity: 'warning',
  remedy: 'Use NFS 4.1 or 4.2.',
  sources: [{ title: 'nfs(5), the lock protocol' }],
  appliesTo: [Export],
  check(element) {
    if (element.version !== '3') return [];
    return [
      {
        message: `${element.name} is mounted with NFSv3, which uses a separate locking protocol. Locks can be lost in a failover, and those of a dead client never expire.`,
        fix: {
          label: `Use NFS 4.2 for ${element.name}`,
          edit: (design) => patchElement(design, element.id, { version: '4.2' }),
        },
      },
    ];
  },
});
