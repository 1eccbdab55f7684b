import { elementsByKey } from '#core/rules/elementsByKey.ts';
import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address } from '#kinds/common/index.ts';
import { SanController } from '../../model/elements.ts';
import { isWildcardPortal } from '../isWildcardPortal.ts';
import { isWwpn } from '../../model/isWwpn.ts';

export const rule = defineRule({
  id: 'san/port-duplicate',
  title: 'Duplicate portal address or WWPN',
  severity: 'error',
  remedy: 'Enter the unique address or WWPN of each controller port.',
  sources: [
    { title: 'iscsiadm(8), portals' },
    { title: 'RFC 5227, address conflicts', url: 'https://www.rfc-editor.org/rfc/rfc5227' },
  ],
  field: 'port',
  appliesTo: [SanController],
  originFields: ['san-controller.port'],
  scope: 'design',
  check(controller, { index }) {
    const rivals = [
      ...findSharers(controller, index),
      ...keysOf(controller).flatMap((key) => serversAt(index).get(key) ?? []),
    ];
    if (rivals.length === 0) return [];
    const named = rivals.slice(0, 5);
    return [
      {
        message: `${formatQualifiedName(controller, index)} has the port ${controller.port}, which is also used by ${named
          .map((rival) => formatQualifiedName(rival, index))
          .sort()
          .join(', ')}.`,
        related: named.map(({ id }) => id),
      },
    ];
  },
});

const keysOf = ({ port }: SanController): string[] => {
  const key = port.toLowerCase().replace(/:3260$/, '');
  if (port === '' || isWildcardPortal(port)) return [];
  return [isWwpn(port) ? key.replace(/^0x|:/g, '') : key];
};

const findSharers = findDuplicates(SanController, keysOf);

const serversAt = elementsByKey(Address, ({ ip }) => (ip === '' ? [] : [ip.toLowerCase()]));
