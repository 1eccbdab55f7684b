import { isA } from '#core/model/element.ts';
import { formatNames, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Disk, Filesystem, Mount } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/mount-of-foreign-disk',
  title: 'Mount uses the local disk of another server',
  severity: 'error',
  remedy: 'Mount the disk on the server that contains it, or replicate or share the disk.',
  sources: [{ title: 'fstab(5)' }],
  field: 'standbyIds',
  appliesTo: [Mount],
  check(mount, { index }) {
    const source = index.get(mount.sourceId);
    const disk = index.find(Disk, isA(Filesystem, source) ? source.backingId : undefined);
    if (!disk) return [];
    const strangers = candidateServersOf(mount).filter((serverId) => serverId !== disk.serverId);
    if (strangers.length === 0) return [];
    const names = formatNames(strangers.map((id) => index.get(id)));
    return [
      {
        message: `${mount.name} must be mountable on ${names}, but its data is on ${formatQualifiedName(disk, index)}, which is accessible only locally.`,
        related: [disk.id, ...strangers],
      },
    ];
  },
});
