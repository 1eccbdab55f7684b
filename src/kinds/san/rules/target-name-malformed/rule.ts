import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';
import { isIscsiName, isLioName } from '#core/network/isIscsiName.ts';

export const rule = defineRule({
  id: 'san/target-name-malformed',
  title: 'Invalid iSCSI target name',
  severity: 'error',
  remedy: 'Enter an iSCSI name such as iqn.2024-05.org.example:array1.',
  sources: [{ title: 'RFC 7143, 4.2.7', url: 'https://www.rfc-editor.org/rfc/rfc7143' }],
  appliesTo: [SanArray],
  check(array, { index }) {
    if (array.transport !== 'iscsi') return [];
    const isLio = array.platform === 'linux-host' || array.platform === 'linux-pair';
    return reportMalformed({
      owner: array,
      index,
      field: 'targetName',
      text: array.targetName,
      what: 'target name',
      grammar: `iqn.yyyy-mm.reversed-domain:name in lowercase letters, digits, dots, hyphens and colons${isLio ? ' with two dots after the date' : ''}, or eui. or naa. followed by hexadecimal digits`,
      isGood: isLio ? isLioName : isIscsiName,
    });
  },
});
