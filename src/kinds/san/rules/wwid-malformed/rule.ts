import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Lun } from '../../model/elements.ts';
import { isWwid } from '../../model/isWwid.ts';

export const rule = defineRule({
  id: 'san/wwid-malformed',
  title: 'Missing or invalid WWID',
  severity: 'error',
  remedy: 'Enter the WWID as shown by multipath -ll.',
  sources: [{ title: 'multipath.conf(5), wwid' }],
  appliesTo: [Lun],
  originFields: ['lun.wwid'],
  check(lun, { index }) {
    return reportMalformed({
      owner: lun,
      index,
      field: 'wwid',
      text: lun.wwid,
      what: 'WWID',
      grammar: 'letters, digits and . _ : -',
      isGood: isWwid,
    });
  },
});
