import { canonicalIp } from '#core/network/subnet.ts';
import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatNames, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/address-duplicate',
  title: 'Duplicate IP address',
  severity: 'error',
  remedy: 'Assign a unique IP address to each interface.',
  sources: [{ title: 'ip-address(8)' }, { title: 'pcs cluster setup: duplicate addresses' }],
  field: 'ip',
  appliesTo: [Address],
  originFields: ['address.ip'],
  scope: 'design',
  check(address, { index }) {
    const others = findSharers(address, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${formatQualifiedName(address, index)} is also assigned to ${formatNames(others.map(({ serverId }) => index.get(serverId)))}.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Address, ({ ip }) => [canonicalIp(ip) ?? []].flat());
