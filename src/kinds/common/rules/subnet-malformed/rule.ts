import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Network } from '../../model/elements/index.ts';
import { Subnet } from '#kinds/common/model/elements/index.ts';

/** The ranges whose addresses no interface between hosts can have (RFC 6890, RFC 5771, RFC 4291). */
const RESERVED = [
  ['127.0.0.0/8', 'loopback'],
  ['::1/128', 'loopback'],
  ['224.0.0.0/4', 'multicast'],
  ['ff00::/8', 'multicast'],
] as const;

export const rule = defineRule<Network | Subnet>({
  id: 'common/subnet-malformed',
  title: 'Invalid subnet',
  severity: 'error',
  remedy: 'Enter the subnet in CIDR notation: the network address, a slash and the prefix length.',
  sources: [{ title: 'ip-address(8)' }, { title: 'RFC 4632, 3.1', url: 'https://www.rfc-editor.org/rfc/rfc4632' }],
  appliesTo: [Network, Subnet],
  originFields: ['network.cidr'],
  check(network, { index }) {
    const [start = ''] = parseSubnet(network.cidr) ? network.cidr.split('/') : [];
    const reserved = RESERVED.find(([range]) => isInSubnet(start, range));
    if (reserved) {
      const message = `The subnet of ${network.name} is ${network.cidr}, which is reserved for ${reserved[1]} and cannot connect servers.`;
      return [{ message, field: 'cidr' }];
    }
    return reportMalformed({
      owner: network,
      index,
      field: 'cidr',
      text: network.cidr,
      what: 'subnet',
      grammar: 'CIDR notation without host bits, such as 10.1.1.0/24',
      isGood: (text) => parseSubnet(text) !== undefined,
    });
  },
});
