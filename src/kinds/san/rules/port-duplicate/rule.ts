import { defineConflictRule } from '#core/rules/defineConflictRule.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { CONTROLLER_WWPN, PORTAL_ADDRESS } from '../../model/claims.ts';

export const rule = defineConflictRule({
  id: 'san/port-duplicate',
  title: 'Duplicate portal address or WWPN',
  severity: 'error',
  remedy: 'Enter the unique address or WWPN of each controller port.',
  sources: [
    { title: 'iscsiadm(8), portals' },
    { title: 'RFC 5227, address conflicts', url: 'https://www.rfc-editor.org/rfc/rfc5227' },
  ],
  field: 'port',
  claims: [PORTAL_ADDRESS, CONTROLLER_WWPN],
  originFields: ['san-controller.port'],
  scope: 'design',
  message(controller, { others, index }) {
    const own = formatQualifiedName(controller, index);
    const names = others
      .map((other) => formatQualifiedName(other, index))
      .map((name) => (name === own ? `another ${name}` : name))
      .sort()
      .slice(0, 5);
    return `${own} has the port ${controller.port}, which is also used by ${names.join(', ')}.`;
  },
});
