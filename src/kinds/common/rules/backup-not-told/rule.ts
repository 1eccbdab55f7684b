import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount } from '../../model/elements/index.ts';
import { storedData } from '../../model/storage/storedData.ts';
import { formatStorageName } from '../../model/storage/formatStorageName.ts';

export const rule = defineRule({
  id: 'common/backup-not-told',
  title: 'No backup specified',
  severity: 'info',
  remedy: 'Set “Backup” on one of the mounts of this storage, even if there is no backup.',
  risk: 'Redundancy does not protect against deletion or corruption. A backup has to be planned separately.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
  ],
  appliesTo: 'all',
  check(element, { index }) {
    const services = storedData(index).get(element.id)?.services;
    const mounts = index.by(Mount, 'sourceId', element.id);
    if (!services || mounts.some(({ backup }) => backup !== undefined)) return [];
    return [
      {
        message: `${formatStorageName(element, index)} stores the data of ${formatNames(services)}, but no backup is specified.`,
        related: mounts.map(({ id }) => id),
      },
    ];
  },
});
