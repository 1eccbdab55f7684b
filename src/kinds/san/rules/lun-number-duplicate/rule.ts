import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { LUN_NUMBER } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/lun-number-duplicate',
  title: 'Duplicate LUN number',
  severity: 'error',
  remedy: 'Assign a unique number to each LUN of the array.',
  sources: [{ title: 'targetcli(8), luns' }],
  claims: [LUN_NUMBER],
  originFields: ['lun.number'],
  message: ({ name, number, arrayId }, { names, index }) =>
    `${name} has the LUN number ${number} on ${formatName(index, arrayId)}, which is also used by ${names}.`,
  fix: (lun, index) => ({
    label: `Assign an unused LUN number to ${lun.name}`,
    edit: takeFreeNumber(lun, LUN_NUMBER, [0, 16_383], index),
  }),
});
