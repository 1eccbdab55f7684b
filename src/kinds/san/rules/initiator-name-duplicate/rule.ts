import { findDuplicates } from '../../../../core/rules/findDuplicates.ts';
import { formatNames, formatQualifiedName } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Initiator } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/initiator-name-duplicate',
  title: 'Two servers with one initiator name',
  severity: 'error',
  remedy: 'Give each server a name of its own, also after cloning a machine.',
  sources: [{ title: '/etc/iscsi/initiatorname.iscsi, header' }],
  appliesTo: [Initiator],
  check(initiator, { index }) {
    const others = findSharers(initiator, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${formatQualifiedName(initiator, index)} and ${formatNames(others.map(({ serverId }) => index.get(serverId)))} log in by the same name.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Initiator, ({ wwn }) => (wwn === '' ? [] : [wwn.toLowerCase()]));
