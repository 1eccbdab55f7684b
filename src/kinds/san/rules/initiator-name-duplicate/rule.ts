import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Initiator } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/initiator-name-duplicate',
  title: 'Duplicate initiator name',
  severity: 'error',
  remedy: 'Assign a unique initiator name to each server, including cloned machines.',
  sources: [{ title: '/etc/iscsi/initiatorname.iscsi, header' }],
  field: 'wwn',
  appliesTo: [Initiator],
  originFields: ['san-initiator.wwn', 'san-array.transport'],
  scope: 'design',
  check(initiator, { index }) {
    const others = findSharers(initiator, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${formatQualifiedName(initiator, index)} has the same initiator name as ${formatNames(others.map(({ serverId }) => index.get(serverId)))}.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Initiator, ({ wwn }) => (wwn === '' ? [] : [wwn.toLowerCase()]));
