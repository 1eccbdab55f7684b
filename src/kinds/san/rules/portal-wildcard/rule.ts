import { defineRule } from '#core/rules/rule.ts';
import { SanArray, SanController } from '../../model/elements.ts';
import { isWildcardPortal } from '../../model/isWildcardPortal.ts';

export const rule = defineRule({
  id: 'san/portal-wildcard',
  title: 'Portal uses a wildcard address',
  severity: 'error',
  remedy: 'Assign a specific storage address to each portal.',
  sources: [{ title: 'targetcli(8), portals' }, { title: 'iscsiadm(8), portals' }],
  field: 'port',
  appliesTo: [SanController],
  check(controller, { index }) {
    const array = index.find(SanArray, controller.arrayId);
    if (array?.transport !== 'iscsi' || !isWildcardPortal(controller.port)) return [];
    return [
      {
        message: `${controller.name} of ${array.name} has the portal ${controller.port}. The target would listen on all networks, and servers cannot log in to that address.`,
        related: [array.id],
      },
    ];
  },
});
