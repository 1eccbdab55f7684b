import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/mount-of-raw-storage',
  title: 'Mounted device has no filesystem',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Add a filesystem to the device and mount the filesystem.',
  sources: [{ title: 'mount(8)' }],
  field: 'sourceId',
  appliesTo: [Mount],
  check(mount, { index, onCycle, offerOf }) {
    const source = index.get(mount.sourceId);
    if (!source || onCycle.has(source.id) || offerOf(source.id, mount.serverId).medium !== 'block') return [];
    return [
      {
        message: `${formatQualifiedName(mount, index)} mounts ${source.name}, which is a block device without a filesystem.`,
        related: [source.id],
      },
    ];
  },
});
