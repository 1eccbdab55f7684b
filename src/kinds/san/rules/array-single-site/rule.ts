import { defineRule } from '#core/rules/rule.ts';
import { Lun, SanArray } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/array-single-site',
  title: 'Array is not replicated',
  severity: 'info',
  remedy: 'Replicate to a second array, and monitor the replication lag.',
  risk: 'The data is on one array. If that is lost, it has to be restored from a backup. A second, replicated array would prevent that.',
  sources: [
    { title: 'NetApp ONTAP SnapMirror, synchronous and asynchronous' },
    { title: 'Cyrus IMAP, storage considerations' },
  ],
  appliesTo: [SanArray],
  check(array, { index }) {
    if (array.replication !== 'none' || index.by(Lun, 'arrayId', array.id).length === 0) return [];
    return [
      {
        message: `The data on ${array.name} is not replicated to a second array.`,
      },
    ];
  },
});
