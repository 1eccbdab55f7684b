import { isA } from '#core/model/element.ts';
import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { MAPPED_NUMBERS } from '../../model/claims.ts';
import { Lun } from '../../model/elements.ts';

export const rule = defineConflictRule({
  id: 'san/other-number-taken',
  title: 'Duplicate LUN number for an initiator',
  severity: 'error',
  remedy: 'Assign a unique number to each LUN that is presented to an initiator.',
  sources: [{ title: 'targetcli(8), mapped LUNs' }],
  field: 'otherNumbers',
  claims: [MAPPED_NUMBERS],
  reports: ({ own: { element } }) => isA(Lun, element) && Boolean(element.otherNumbers?.length),
  message: ({ name }, { names }) =>
    `${name} and ${names} are presented to the same initiator under the same LUN number. The target accepts only the first.`,
});
