import { canonicalIp, isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { defineRule } from '#core/rules/rule.ts';
import { subnetOf, FloatingAddress, otherSoftwareOf } from '#kinds/common/index.ts';

export const rule = defineRule({
  id: 'cluster/floating-address-outside-subnet',
  title: 'Virtual IP address outside its subnet',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Choose an unused address in the subnet.',
  sources: [{ title: 'ocf_heartbeat_IPaddr2(7)' }],
  field: 'ip',
  appliesTo: [FloatingAddress],
  check(address, { index }) {
    const network = subnetOf(address, index);
    if (!network || !parseSubnet(network.cidr) || canonicalIp(address.ip) === undefined) return [];
    if (isInSubnet(address.ip, network.cidr) || otherSoftwareOf(address, index)?.changesRoutes) return [];
    return [
      { message: `${address.ip} is outside the subnet of ${network.name} (${network.cidr}).`, related: [network.id] },
    ];
  },
});
