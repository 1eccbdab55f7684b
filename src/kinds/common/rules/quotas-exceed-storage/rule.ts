import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { formatBytes } from '../../model/formatBytes.ts';
import { storedData } from '../../model/storedData.ts';

/** Of the storage: above it there is no room for deleted mail, indexes and growth until somebody has bought disks. */
export const FULLEST = 0.8;

export const rule = defineRule({
  id: 'common/quotas-exceed-storage',
  title: 'Quotas that fill the storage',
  severity: 'warning',
  remedy: 'Enlarge the storage, or grant smaller quotas, so that four fifths of it hold them all.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
  ],
  appliesTo: 'all',
  check(storage, { index, paths }) {
    const kept = storedData(index).get(storage.id);
    const size = paths.sizeOf(storage.id);
    if (kept?.quotas === undefined || size === undefined || kept.quotas <= size * FULLEST) return [];
    const keepers = kept.services.filter(({ users, quota }) => users !== undefined && quota !== undefined);
    return [
      {
        message: `${formatNames(keepers)} may come to ${formatBytes(kept.quotas)} by quota, and ${storage.name} holds ${formatBytes(size)}.`,
        related: keepers.map(({ id }) => id),
      },
    ];
  },
});
