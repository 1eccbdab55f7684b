import { defineRule } from '#core/rules/rule.ts';
import { Export } from '../../model/elements.ts';
import { otherClientsOf } from '#kinds/nas/model/clientsOf.ts';

export const rule = defineRule({
  id: 'nas/export-without-client',
  title: 'Export has no clients',
  severity: 'warning',
  remedy: 'Add the servers that are allowed to mount the export.',
  sources: [{ title: 'exports(5)' }],
  field: 'clientIds',
  appliesTo: [Export],
  originFields: ['export.clientIds'],
  check(element, { index }) {
    return element.clientIds.length + otherClientsOf(element, index).length > 0
      ? []
      : [{ message: `${element.name} has no clients, so it cannot be mounted.` }];
  },
});
