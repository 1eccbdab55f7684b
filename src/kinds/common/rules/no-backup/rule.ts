import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { isBackedUp } from '../../model/storage/backups.ts';
import { Mount } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/no-backup',
  title: 'No independent backup',
  severity: 'warning',
  remedy: 'Keep a backup on a separate machine, and test restoring from it.',
  risk: 'Deleted or corrupted data cannot be restored once the storage itself is lost. A backup on separate storage would prevent that.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
    { title: "DRBD user's guide, DRBD fundamentals", url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/' },
  ],
  appliesTo: [Mount],
  check(mount, { index }) {
    if (mount.backup !== 'none' && mount.backup !== 'same-storage') return [];
    if (isBackedUp(mount.sourceId, index)) return [];
    const has = mount.backup === 'none' ? 'has no backup' : 'is backed up only by snapshots on the same storage';
    return [
      {
        message: `${formatQualifiedName(mount, index)} ${has}.`,
        related: mount.sourceId === undefined ? [] : [mount.sourceId],
      },
    ];
  },
});
