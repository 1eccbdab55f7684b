import { defineRule } from '#core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/no-spare',
  title: 'Array has no hot spare',
  severity: 'info',
  remedy: 'Provide one hot spare for every 24 disks.',
  risk: 'After a disk of the array fails, its data is less protected until someone replaces the disk. A spare disk would start the rebuild at once.',
  sources: [{ title: 'md(4), spare disks' }],
  appliesTo: [SanArray],
  check(array) {
    if (array.spares !== 0 || array.raid === 'none' || array.raid === 'raid-0') return [];
    return [
      {
        message: `${array.name} has no hot spare, so a rebuild cannot start until the failed disk is replaced.`,
      },
    ];
  },
});
