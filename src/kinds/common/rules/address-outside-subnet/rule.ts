import { isUnclaimed } from '#core/claims/allocate.ts';
import { nameAfterFieldChange, patchWithDerivedNames } from '#core/edits/rename.ts';
import { markInvented } from '#core/edits/valueOrigins.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { addressWithSameHostBits } from '#core/network/addressAllocation.ts';
import { canonicalIp, isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import { SERVER_ADDRESS } from '../../model/claims.ts';
import type { Network } from '../../model/elements/index.ts';
import { Address } from '../../model/elements/index.ts';
import { subnetOf } from '#kinds/common/model/links/subnetOf.ts';
import type { Subnet } from '#kinds/common/model/elements/index.ts';

export const rule = defineRule({
  id: 'common/address-outside-subnet',
  title: 'IP address outside its subnet',
  severity: 'warning',
  remedy: 'Choose an address in the subnet, or correct the subnet.',
  sources: [{ title: 'ip-address(8)' }],
  appliesTo: [Address],
  scope: 'design',
  yieldsTo: ['common/ip-version-mismatch'],
  check(address, { index }) {
    const network = subnetOf(address, index);
    if (!network || !parseSubnet(network.cidr) || canonicalIp(address.ip) === undefined) return [];
    if (isInSubnet(address.ip, network.cidr)) return [];
    return [
      {
        message: `${formatQualifiedName(address, index)} is outside the subnet of ${network.name} (${network.cidr}).`,
        related: [network.id],
        fix: moveInto(network, address, index),
      },
    ];
  },
});

/** A fix that moves the address into the network's subnet and keeps its host part, provided that the result is not in use. */
function moveInto(network: Network | Subnet, address: Address, index: DesignIndex): Violation['fix'] {
  const ip = addressWithSameHostBits(network.cidr, address.ip);
  if (ip === undefined || !isUnclaimed(index, SERVER_ADDRESS, ip)) return undefined;
  return {
    label: `Change the address to ${ip}`,
    edit: (design) =>
      markInvented(
        index.catalog,
        design,
        patchWithDerivedNames(index.catalog, design, address.id, { ip, ...nameAfterFieldChange(address, 'ip', ip) }),
        'keep',
      ),
  };
}
