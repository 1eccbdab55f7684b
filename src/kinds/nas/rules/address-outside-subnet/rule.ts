import { isIpAddress } from '#core/network/isIpAddress.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { defineRule } from '#core/rules/rule.ts';
import { subnetOf } from '#kinds/common/index.ts';
import { Filer } from '../../model/elements.ts';
import { MAX_NAMES } from '#core/rules/formatNames.ts';

export const rule = defineRule({
  id: 'nas/address-outside-subnet',
  title: 'Filer address outside its subnet',
  severity: 'warning',
  remedy: 'Choose an address in the subnet, or select another network.',
  sources: [{ title: 'ip-address(8)' }],
  appliesTo: [Filer],
  yieldsTo: ['common/ip-version-mismatch'],
  check(filer, { index }) {
    const network = subnetOf(filer, index);
    if (!network || !parseSubnet(network.cidr)) return [];
    const isOutside = (ip: string): boolean => isIpAddress(ip) && !isInSubnet(ip, network.cidr);
    const heads = filer.heads === 'pair' ? (filer.headIps ?? []).filter(isOutside).toSorted() : [];
    const outside = [...(isOutside(filer.ip) ? [filer.ip] : []), ...heads];
    if (outside.length === 0) return [];
    return [
      {
        message: `${filer.name} uses ${outside.slice(0, MAX_NAMES).join(', ')}, outside the subnet of ${network.name} (${network.cidr}).`,
        related: [network.id],
      },
    ];
  },
});
