import { findDuplicates } from '../../../../core/rules/findDuplicates.ts';
import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { takeFreeNumber } from '../../../../core/rules/takeFreeNumber.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/fsid-duplicate',
  title: 'Duplicate fsid',
  severity: 'error',
  remedy: 'Assign a unique fsid to each export of the filer.',
  sources: [{ title: 'exports(5), fsid=' }],
  appliesTo: [Export],
  check(element, { index }) {
    const others = findSharers(element, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${element.name} has the fsid ${element.fsid}, which is also used by ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
        fix: {
          label: `Assign an unused fsid to ${element.name}`,
          edit: takeFreeNumber({
            type: Export,
            element,
            field: 'fsid',
            least: 1,
            most: 65_535,
            isRival: ({ filerId }) => filerId === element.filerId,
          }),
        },
      },
    ];
  },
});

const findSharers = findDuplicates(Export, ({ filerId, fsid }) => [`${filerId} ${fsid}`]);
