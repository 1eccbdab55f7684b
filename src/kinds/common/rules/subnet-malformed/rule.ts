import { parseSubnet } from '#core/network/subnet.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Network } from '../../model/elements/index.ts';
import { Subnet } from '#kinds/common/model/elements/index.ts';

export const rule = defineRule<Network | Subnet>({
  id: 'common/subnet-malformed',
  title: 'Invalid subnet',
  severity: 'error',
  remedy: 'Enter the subnet in CIDR notation: the network address, a slash and the prefix length.',
  sources: [{ title: 'ip-address(8)' }, { title: 'RFC 4632, 3.1', url: 'https://www.rfc-editor.org/rfc/rfc4632' }],
  appliesTo: [Network, Subnet],
  originFields: ['network.cidr'],
  check(network, { index }) {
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
