import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount } from '../../model/elements/index.ts';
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
    return [{ message: `${formatQualifiedName(mount, index)} has no source, so nothing is mounted.` }];
  },
});
