import { defineRule } from '#core/rules/rule.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/export-without-client',
  title: 'Export has no clients',
  severity: 'warning',
  remedy: 'Add the servers that are allowed to mount the export.',
  sources: [{ title: 'exports(5)' }],
  field: 'clientIds',
  appliesTo: [Export],
  originFields: ['export.clientIds'],
  check(element) {
    return element.clientIds.length > 0
      ? []
      : [{ message: `${element.name} has no clients, so it cannot be mounted.` }];
  },
});
