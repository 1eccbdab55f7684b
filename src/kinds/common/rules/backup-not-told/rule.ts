import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Mount } from '../../model/elements/index.ts';
import { storedData } from '../../model/storedData.ts';

export const rule = defineRule({
  id: 'common/backup-not-told',
  title: 'Data of which no backup is told',
  severity: 'info',
  remedy: 'Tell in one of its mounts where the backup is, or that there is none.',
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
        message: `${element.name} keeps the data of ${formatNames(services)}, and nothing tells where its backup is.`,
        related: mounts.map(({ id }) => id),
      },
    ];
  },
});
