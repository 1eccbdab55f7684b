import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { servicesOn } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/export-under-mail',
  title: 'Mail spool on NFS',
  severity: 'warning',
  labSeverity: 'info',
  remedy:
    'Store the spool and metadata on a local disk, DRBD or a LUN. Use the export only for a few large files, such as backups.',
  risk: 'The mail server Cyrus needs file locking that NFS does not provide, so mailboxes can be damaged. Block storage, such as DRBD or a SAN, avoids that.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
  ],
  appliesTo: [Export],
  check(element, { index }) {
    const spools = servicesOn(element, index).filter(({ role }) => role === 'imap');
    if (spools.length === 0) return [];
    const called = spools.filter(({ name }, at) => spools.findIndex((other) => other.name === name) === at);
    return [
      {
        message: `The mail of ${formatNames(called)} is stored on ${element.name}, but NFS does not provide the memory-mapping and locking semantics that Cyrus requires.`,
        related: spools.map(({ id }) => id),
      },
    ];
  },
});
