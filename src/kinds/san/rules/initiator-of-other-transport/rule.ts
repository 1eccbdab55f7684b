import { formatNames, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Initiator } from '../../model/elements.ts';
import { isIscsiName } from '#core/network/isIscsiName.ts';
import { arraysOf } from '../arraysOf.ts';
import { isWwpn } from '../../model/isWwpn.ts';

export const rule = defineRule({
  id: 'san/initiator-of-other-transport',
  title: 'Initiator does not match the transport of the array',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Map the LUN to an IQN on an iSCSI array, or to a WWPN on a Fibre Channel array.',
  sources: [{ title: 'RFC 7143, 4.2.7', url: 'https://www.rfc-editor.org/rfc/rfc7143' }, { title: 'iscsiadm(8)' }],
  field: 'wwn',
  appliesTo: [Initiator],
  originFields: ['san-initiator.wwn', 'san-array.transport'],
  check(initiator, { index }) {
    const speaks = isIscsiName(initiator.wwn) ? 'iscsi' : isWwpn(initiator.wwn) ? 'fc' : undefined;
    const deaf = arraysOf(initiator, index).filter(({ transport }) => transport !== speaks);
    if (speaks === undefined || deaf.length === 0) return [];
    const [own, other] = speaks === 'fc' ? ['a WWPN', 'iSCSI'] : ['an iSCSI name', 'Fibre Channel'];
    return [
      {
        message: `${formatQualifiedName(initiator, index)} has ${own} but is mapped to LUNs of ${formatNames(deaf)}, where the transport is ${other}.`,
        related: deaf.map(({ id }) => id),
      },
    ];
  },
});
