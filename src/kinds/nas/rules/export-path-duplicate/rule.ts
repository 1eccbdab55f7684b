import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { EXPORT_PATH } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'nas/export-path-duplicate',
  title: 'Duplicate export path',
  severity: 'error',
  remedy: 'Export each directory once, and list all of its clients on that export.',
  sources: [{ title: 'exports(5)' }],
  field: 'path',
  claims: [EXPORT_PATH],
  message: ({ name, path, filerId }, { names, index }) =>
    `${name} exports ${path} on ${formatName(index, filerId)}, which is also exported by ${names}.`,
});
