import { defineRule } from '#core/rules/rule.ts';
import {
  serversOfAddress,
  linksBetween,
  FloatingAddress,
  leaveToOtherSoftware,
  otherSoftwareOf,
} from '#kinds/common/index.ts';
import { formatNames } from '#core/rules/formatNames.ts';

export const rule = defineRule({
  id: 'cluster/floating-address-across-subnets',
  title: 'Virtual IP address fails over between subnets',
  severity: 'error',
  effect: 'prevents-failover',
  remedy:
    'Stretch one subnet over these servers, or remove the address and redirect the clients with DNS or a load balancer. If a cloud moves it by changing routes, set “Failed over by”.',
  sources: [{ title: 'ocf_heartbeat_IPaddr2(7)' }],
  field: 'networkId',
  appliesTo: [FloatingAddress],
  check(address, { index }) {
    const links = linksBetween(serversOfAddress(address, index), address.networkId, index);
    if (links.length === 0 || otherSoftwareOf(address, index)?.changesRoutes) return [];
    return [
      {
        message: `${address.ip} cannot move between the routed subnet ${formatNames(links)} and the rest of its network.`,
        related: links.map(({ id }) => id),
        suggestions: leaveToOtherSoftware([address]),
      },
    ];
  },
});
