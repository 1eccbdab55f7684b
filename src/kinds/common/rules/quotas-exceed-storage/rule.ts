import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { formatBytes } from '../../model/values/formatBytes.ts';
import { storedData } from '../../model/storage/storedData.ts';

/** The fraction of the storage that quotas may use. Above it, there is no headroom for deleted mail, indexes and growth. */
export const MAX_USAGE_SHARE = 0.8;

export const rule = defineRule({
  id: 'common/quotas-exceed-storage',
  title: 'Quotas exceed storage capacity',
  severity: 'warning',
  remedy: 'Enlarge the storage or reduce the quotas so that they total at most 80% of its capacity.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
  ],
  appliesTo: 'all',
  check(storage, { index, paths }) {
    const kept = storedData(index).get(storage.id);
    const size = kept?.quotas === undefined ? undefined : paths.sizeOf(storage.id);
    if (kept?.quotas === undefined || size === undefined || kept.quotas <= size * MAX_USAGE_SHARE) return [];
    const keepers = kept.services.filter(({ users, quota }) => users !== undefined && quota !== undefined);
    return [
      {
        message: `The quotas of ${formatNames(keepers)} total ${formatBytes(kept.quotas)}, which is more than 80% of the ${formatBytes(size)} on ${storage.name}.`,
        related: keepers.map(({ id }) => id),
      },
    ];
  },
});
