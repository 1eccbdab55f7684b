import { followName, patchNamed } from '../../../../core/edits/rename.ts';
import { textsIn } from '../../../../core/edits/unused.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { addressLike } from '../../../../core/network/addressAllocation.ts';
import { canonicalIp, isInSubnet, parseSubnet } from '../../../../core/network/subnet.ts';
import { formatQualifiedName } from '../../../../core/rules/formatNames.ts';
import { perIndex } from '../../../../core/rules/perIndex.ts';
import { defineRule, type Violation } from '../../../../core/rules/rule.ts';
import { Address, Network } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/address-outside-subnet',
  title: 'An address outside its subnet',
  severity: 'error',
  remedy: 'Choose an address of the subnet, or correct the subnet.',
  sources: [{ title: 'ip-address(8)' }],
  appliesTo: [Address],
  check(address, { index }) {
    const network = index.find(Network, address.networkId);
    if (!network || !parseSubnet(network.cidr) || canonicalIp(address.ip) === undefined) return [];
    if (isInSubnet(address.ip, network.cidr)) return [];
    return [
      {
        message: `${formatQualifiedName(address, index)} does not lie in ${network.name}, which is ${network.cidr}.`,
        related: [network.id],
        fix: moveInto(network, address, index),
      },
    ];
  },
});

/** Who says which text, in whichever field. */
const holders = perIndex((index) => {
  const ids = new Map<string, ElementId[]>();
  for (const element of index.elements) {
    for (const text of textsIn({ elements: [element] })) ids.set(text, [...(ids.get(text) ?? []), element.id]);
  }
  return ids;
});

/** The host keeps its number, as long as nobody else has it there. */
function moveInto(network: Network, address: Address, index: DesignIndex): Violation['fix'] {
  const ip = addressLike(network.cidr, address.ip);
  if (
    ip === undefined ||
    holders(index)
      .get(ip)
      ?.some((id) => id !== address.id)
  )
    return undefined;
  return {
    label: `Make it ${ip}`,
    edit: (design) => patchNamed(index.catalog, design, address.id, { ip, ...followName(address, 'ip', ip) }),
  };
}
