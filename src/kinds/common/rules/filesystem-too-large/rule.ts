import { printSize } from '#core/model/size.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem } from '../../model/elements/index.ts';
import { servicesOn } from '../../model/services/servicesOn.ts';

export const rule = defineRule({
  id: 'common/filesystem-too-large',
  title: 'Mail spool on one very large filesystem',
  severity: 'warning',
  remedy: 'Split the spool into several partitions, each on its own filesystem.',
  sources: [
    {
      title: 'Cyrus IMAP, storage considerations',
      url: 'https://www.cyrusimap.org/imap/concepts/deployment/storage.html',
    },
    { title: 'xfs_repair(8)' },
  ],
  appliesTo: [Filesystem],
  check(filesystem, { index, paths }) {
    const size = paths.sizeOf(filesystem.id);
    if (size === undefined || size <= LARGEST) return [];
    const spools = servicesOn(filesystem, index).filter(({ role }) => role === 'imap');
    if (spools.length === 0) return [];
    return [
      {
        message: `The mail of ${formatNames(spools)} is stored in a single ${printSize(size)} filesystem on ${formatName(index, filesystem.backingId)}. All mail is unavailable during a filesystem check or restore.`,
        related: spools.map(({ id }) => id),
      },
    ];
  },
});

/** The largest advisable filesystem size in bytes (16 TiB); a rule of thumb. */
const LARGEST = 16 * 1024 ** 4;
