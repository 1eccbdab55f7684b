import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Export, NfsServer } from '../../model/elements.ts';
import { serversOfDaemon } from '../../model/sharedDaemon.ts';

export const rule = defineRule({
  id: 'nas/fsid-duplicate',
  title: 'Duplicate fsid',
  severity: 'error',
  remedy: 'Assign a unique fsid to each export.',
  sources: [{ title: 'exports(5), fsid=' }],
  appliesTo: [Export],
  originFields: ['export.fsid'],
  check(element, { index }) {
    const others = findSharers(element, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${element.name} has the fsid ${element.fsid}, which is also used by ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
        fix: {
          label: `Assign an unused fsid to ${element.name}`,
          edit: takeFreeNumber({
            type: Export,
            element,
            field: 'fsid',
            least: 1,
            most: 65_535,
            isRival: ({ filerId }) => daemonIdOf(filerId, index) === daemonIdOf(element.filerId, index),
          }),
        },
      },
    ];
  },
});

const findSharers = findDuplicates(Export, ({ filerId, fsid }, index) => [`${daemonIdOf(filerId, index)} ${fsid}`]);

/** Identifies the NFS daemon of a filer or NFS server. NFS servers that share a daemon also share its fsids. */
function daemonIdOf(filerId: ElementId, index: DesignIndex): ElementId {
  const server = index.find(NfsServer, filerId);
  return (server && serversOfDaemon(server, index)[0]?.id) ?? filerId;
}
