import { defineRule } from '#core/rules/rule.ts';
import { formatBytes } from '../../model/values/formatBytes.ts';
import { storedData } from '../../model/storage/storedData.ts';
import { MAX_USAGE_SHARE } from '../quotas-exceed-storage/rule.ts';

/** The fraction of the storage above which mail quotas leave too little room for retained deleted mail; a rule of thumb. */
const HALF = 0.5;

export const rule = defineRule({
  id: 'common/deleted-mail-not-counted',
  title: 'No space reserved for deleted mail',
  severity: 'info',
  remedy: 'Add capacity for 69 days of incoming mail, or configure cyr_expire to remove deleted mail sooner.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations: data retention',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
    { title: 'cyr_expire(8), -X' },
  ],
  appliesTo: 'all',
  check(storage, { index, paths }) {
    const kept = storedData(index).get(storage.id);
    const size = kept?.quotas === undefined ? undefined : paths.sizeOf(storage.id);
    const mail = kept?.services.find(
      ({ role, users, quota }) => role === 'imap' && users !== undefined && quota !== undefined,
    );
    const quotas = kept?.quotas ?? 0;
    if (!mail || size === undefined || quotas <= size * HALF || quotas > size * MAX_USAGE_SHARE) return [];
    return [
      {
        message: `Quotas account for ${formatBytes(quotas)} of the ${formatBytes(size)} on ${storage.name}. Deleted mail is retained for 69 days and does not count toward any quota.`,
        related: [mail.id],
      },
    ];
  },
});
