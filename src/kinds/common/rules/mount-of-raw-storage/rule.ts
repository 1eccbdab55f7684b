import { formatQualifiedName } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Mount } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/mount-of-raw-storage',
  title: 'A mount of storage without a filesystem',
  severity: 'error',
  remedy: 'Put a filesystem on the device and mount that.',
  sources: [{ title: 'mount(8)' }],
  appliesTo: [Mount],
  check(mount, { index, onCycle, offerOf }) {
    const source = index.get(mount.sourceId);
    if (!source || onCycle.has(source.id) || offerOf(source.id, mount.serverId).medium !== 'block') return [];
    return [
      {
        message: `${formatQualifiedName(mount, index)} mounts ${source.name}, a device without a filesystem.`,
        related: [source.id],
      },
    ];
  },
});
