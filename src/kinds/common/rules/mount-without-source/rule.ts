import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Disk, Mount } from '../../model/elements/index.ts';
import { isExternalAtBoot } from '../../simulation/externalStorage.ts';

export const rule = defineRule({
  id: 'common/mount-without-source',
  title: 'Mount has no source',
  severity: 'error',
  remedy: 'Connect the mount to a filesystem, an export or a volume.',
  sources: [{ title: 'fstab(5), the first field' }],
  field: 'sourceId',
  appliesTo: [Mount],
  check(mount, { index }) {
    if (index.get(mount.sourceId) || isExternalAtBoot(mount)) return [];
    const gestures = index
      .by(Disk, 'serverId', mount.serverId)
      .filter(({ purpose }) => purpose === 'data')
      .slice(0, 3)
      .map(({ id }) => ({ link: mount.id, to: id }));
    return [{ gestures, message: `${formatQualifiedName(mount, index)} has no source, so nothing is mounted.` }];
  },
});
