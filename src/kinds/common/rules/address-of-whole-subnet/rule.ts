import { reservedAddressType } from '#core/network/addressAllocation.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { subnetOf } from '#kinds/common/model/links/subnetOf.ts';

export const rule = defineRule<Address | FloatingAddress>({
  id: 'common/address-of-whole-subnet',
  title: 'Network or broadcast address assigned to a host',
  severity: 'error',
  remedy: 'Choose an address between the first and last addresses of the subnet.',
  sources: [
    { title: 'RFC 1122, 3.2.1.3', url: 'https://www.rfc-editor.org/rfc/rfc1122' },
    { title: 'RFC 3021', url: 'https://www.rfc-editor.org/rfc/rfc3021' },
  ],
  field: 'ip',
  appliesTo: [Address, FloatingAddress],
  check(address, { index }) {
    const network = subnetOf(address, index);
    const meant = network && reservedAddressType(address.ip, network.cidr);
    if (!meant) return [];
    const owner = index.parentOf(address)?.name ?? 'A host';
    return [
      {
        message: `${owner} uses ${address.ip}, which is the ${meant} address of ${network.cidr}.`,
        related: [network.id],
      },
    ];
  },
});
