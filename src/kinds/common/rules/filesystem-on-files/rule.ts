import { defineRule } from '#core/rules/rule.ts';
import { Filesystem } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/filesystem-on-files',
  title: 'Filesystem placed on file storage',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Mount the export or volume directly, without a filesystem on top of it.',
  sources: [{ title: 'nfs(5)' }, { title: 'mount.glusterfs(8)' }],
  field: 'backingId',
  appliesTo: [Filesystem],
  check(filesystem, { index, offerOf }) {
    const backing = index.get(filesystem.backingId);
    if (!backing || offerOf(backing.id, '').medium !== 'file') return [];
    return [
      {
        message: `${filesystem.name} is placed on ${backing.name}, which provides file storage instead of a block device.`,
        related: [backing.id],
      },
    ];
  },
});
