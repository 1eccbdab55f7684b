import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { offerPaths } from '../../edits/offerPaths.ts';
import { Initiator } from '../../model/elements.ts';
import { pathsTo } from '../../model/sanPaths.ts';
import { arraysOf } from '../arraysOf.ts';

export const rule = defineRule({
  id: 'san/single-path',
  title: 'Single path to the array',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Add a second path through a different switch to a different controller.',
  sources: [{ title: 'multipath.conf(5)' }, { title: 'Cyrus IMAP, storage considerations' }],
  appliesTo: [Initiator],
  check(initiator, { index }) {
    const thin = arraysOf(initiator, index).filter(
      (array) => pathsTo(index, array.id, initiator.serverId).length === 1,
    );
    if (thin.length === 0) return [];
    return [
      {
        message: `${formatName(index, initiator.serverId)} has only one path to ${formatNames(thin)}. If the path fails, the server loses access to its LUNs.`,
        related: [initiator.serverId, ...thin.map(({ id }) => id)],
        suggestions: offerPaths(thin, initiator.serverId, index),
      },
    ];
  },
});
