import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { Lun } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/lun-number-duplicate',
  title: 'Duplicate LUN number',
  severity: 'error',
  remedy: 'Assign a unique number to each LUN of the array.',
  sources: [{ title: 'targetcli(8), luns' }],
  appliesTo: [Lun],
  originFields: ['lun.number'],
  check(lun, { index }) {
    const others = findSharers(lun, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${lun.name} has the LUN number ${lun.number} on ${formatName(index, lun.arrayId)}, which is also used by ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
        fix: {
          label: `Assign an unused LUN number to ${lun.name}`,
          edit: takeFreeNumber({
            type: Lun,
            element: lun,
            field: 'number',
            least: 0,
            most: 16_383,
            isRival: ({ arrayId }) => arrayId === lun.arrayId,
          }),
        },
      },
    ];
  },
});

const findSharers = findDuplicates(Lun, ({ arrayId, number }) => [`${arrayId} ${number}`]);
