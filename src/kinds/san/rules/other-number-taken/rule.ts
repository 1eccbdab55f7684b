import { findDuplicates } from '../../../../core/rules/findDuplicates.ts';
import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Lun } from '../../model/elements.ts';
import { numberFor } from '../../model/sanPaths.ts';

export const rule = defineRule({
  id: 'san/other-number-taken',
  title: 'Two LUNs under one number on one server',
  severity: 'error',
  remedy: 'Give each LUN that an initiator sees a number of its own.',
  sources: [{ title: 'targetcli(8), mapped LUNs' }],
  appliesTo: [Lun],
  check(lun, { index }) {
    if (!lun.otherNumbers?.length) return [];
    const rivals = findSharers(lun, index);
    if (rivals.length === 0) return [];
    return [
      {
        message: `${lun.name} and ${formatNames(rivals)} have one number for one initiator; the target takes only the first.`,
        related: rivals.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Lun, (lun) =>
  lun.initiatorIds.map((initiatorId) => `${lun.arrayId} ${initiatorId} ${numberFor(lun, initiatorId)}`),
);
