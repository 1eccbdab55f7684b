import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Initiator } from '../../model/elements.ts';
import { isIscsiName, isLioName } from '#core/network/isIscsiName.ts';
import { arraysOf } from '../arraysOf.ts';
import { isWwpn } from '../../model/isWwpn.ts';

export const rule = defineRule({
  id: 'san/initiator-name-malformed',
  title: 'Invalid initiator name',
  severity: 'error',
  remedy: 'Enter the IQN from /etc/iscsi/initiatorname.iscsi, or the WWPN of the port.',
  sources: [{ title: 'RFC 7143, 4.2.7', url: 'https://www.rfc-editor.org/rfc/rfc7143' }, { title: 'iscsiadm(8)' }],
  appliesTo: [Initiator],
  originFields: ['san-initiator.wwn', 'san-array.transport'],
  check(initiator, { index }) {
    const isLio = arraysOf(initiator, index).some(
      ({ platform }) => platform === 'linux-host' || platform === 'linux-pair',
    );
    return reportMalformed({
      owner: initiator,
      index,
      field: 'wwn',
      text: initiator.wwn,
      what: 'IQN or WWPN',
      grammar: `a lowercase iSCSI name such as iqn.2024-05.org.example:host${isLio ? ' with two dots after the date' : ''}, or 16 hexadecimal digits`,
      isGood: (text) => (isLio ? isLioName(text) : isIscsiName(text)) || isWwpn(text),
    });
  },
});
