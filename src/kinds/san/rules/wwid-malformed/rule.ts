import { reportMalformed } from '../../../../core/rules/reportMalformed.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Lun } from '../../model/elements.ts';
import { isWwid } from '../../model/isWwid.ts';

export const rule = defineRule({
  id: 'san/wwid-malformed',
  title: 'A malformed WWID',
  severity: 'error',
  remedy: 'Write the WWID as multipath -ll shows it.',
  sources: [{ title: 'multipath.conf(5), wwid' }],
  appliesTo: [Lun],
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
