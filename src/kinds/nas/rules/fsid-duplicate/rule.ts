import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { takeFreeNumber } from '#core/rules/takeFreeNumber.ts';
import { EXPORT_FSID } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'nas/fsid-duplicate',
  title: 'Duplicate fsid',
  severity: 'error',
  remedy: 'Assign a unique fsid to each export.',
  sources: [{ title: 'exports(5), fsid=' }],
  claims: [EXPORT_FSID],
  originFields: ['export.fsid'],
  fix: (element, index) => ({
    label: `Assign an unused fsid to ${element.name}`,
    edit: takeFreeNumber(element, EXPORT_FSID, [1, 65_535], index),
  }),
});
