import { isA } from '#core/model/element.ts';
import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { externalClientsOf, isEveryone } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';

export const rule = defineFileRule({
  id: 'nas/export-open-to-all',
  title: 'Export is writable by any host',
  severity: 'warning',
  remedy:
    'Name the clients or their subnets. In imported files, also remove any space between a client and its options, and import them again.',
  sources: [{ title: 'exports(5)' }],
  checkTyped(element, { index }) {
    if (!isA(Export, element)) return [];
    // An imported line without a recorded mistake grants only read access.
    const line = (element.imported?.fields?.['externalClients'] ?? element.imported)?.text ?? '';
    const open = externalClientsOf(element, index).find((client) => isEveryone(client) && !line.includes(client));
    if (open === undefined) return [];
    return [
      {
        message: `${element.name} allows ${open}, so any host can mount it and write to it.`,
        field: 'externalClients',
      },
    ];
  },
});
