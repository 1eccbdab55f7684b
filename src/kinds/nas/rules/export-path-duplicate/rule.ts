import { findDuplicates } from '../../../../core/rules/findDuplicates.ts';
import { formatName, formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/export-path-duplicate',
  title: 'One directory exported twice',
  severity: 'error',
  remedy: 'Export each directory once, with all its clients.',
  sources: [{ title: 'exports(5)' }],
  appliesTo: [Export],
  check(element, { index }) {
    const others = findSharers(element, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${element.name} is ${element.path} of ${formatName(index, element.filerId)}, and so is ${formatNames(others)}.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Export, ({ filerId, path }) => (path === '' ? [] : [`${filerId} ${path}`]));
