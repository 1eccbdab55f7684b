import { defineRule } from '#core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';
import { isShared, loginNetworks } from '../loginNetworks.ts';
import { resetToDefault } from '../resetToDefault.ts';

export const rule = defineRule({
  id: 'san/chap-missing',
  title: 'iSCSI without CHAP authentication',
  severity: 'info',
  remedy: 'Enable CHAP, or mutual CHAP if the array supports it.',
  sources: [
    { title: 'RFC 7143, 12.1: CHAP', url: 'https://www.rfc-editor.org/rfc/rfc7143' },
    { title: 'iscsid.conf, CHAP settings' },
  ],
  appliesTo: [SanArray],
  originFields: ['san-array.transport'],
  check(array, { index }) {
    if (array.transport !== 'iscsi' || array.authentication !== 'none') return [];
    const shared = loginNetworks(array, index).filter(isShared);
    if (shared.length > 0) return [];
    return [
      {
        message: `${array.name} does not authenticate iSCSI logins, so any host that uses the initiator name of a server can access its LUNs.`,
        fix: resetToDefault(array, `Enable CHAP for ${array.name}`, ['authentication']),
      },
    ];
  },
});
