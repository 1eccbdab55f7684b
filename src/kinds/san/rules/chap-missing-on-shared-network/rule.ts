import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanArray } from '../../model/elements.ts';
import { isShared, loginNetworks } from '../loginNetworks.ts';
import { resetToDefault } from '../resetToDefault.ts';

export const rule = defineRule({
  id: 'san/chap-missing-on-shared-network',
  title: 'iSCSI without CHAP authentication on a shared network',
  severity: 'error',
  remedy: 'Enable CHAP, and use a dedicated storage network.',
  sources: [
    { title: 'RFC 7143, 12.1: CHAP', url: 'https://www.rfc-editor.org/rfc/rfc7143' },
    { title: 'iscsid.conf, CHAP settings' },
  ],
  appliesTo: [SanArray],
  originFields: ['san-array.transport'],
  check(array, { index }) {
    if (array.transport !== 'iscsi' || array.authentication !== 'none') return [];
    const shared = loginNetworks(array, index).filter(isShared);
    if (shared.length === 0) return [];
    return [
      {
        message: `${array.name} accepts unauthenticated iSCSI logins over ${formatNames(shared)}, which other hosts also use.`,
        related: shared.map(({ id }) => id),
        fix: resetToDefault(array, `Enable CHAP for ${array.name}`, ['authentication']),
      },
    ];
  },
});
