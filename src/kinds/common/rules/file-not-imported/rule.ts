import { FILE_NOT_IMPORTED } from '#core/model/imported.ts';
import { defineFileRule } from '#core/rules/defineFileRule.ts';

export const rule = defineFileRule({
  id: FILE_NOT_IMPORTED,
  title: 'Content of a file is missing from the design',
  severity: 'error',
  isObserved: true,
  remedy:
    'Import the files again with the current, valid content of this one. If the design does not need it, waive this finding.',
  sources: [{ title: 'drbd.conf(5)' }, { title: 'corosync.conf(5)' }],
});
