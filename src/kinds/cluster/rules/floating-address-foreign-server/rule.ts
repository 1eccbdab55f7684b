import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address, FloatingAddress, groupOf, offerAddresses } from '#kinds/common/index.ts';

export const rule = defineRule({
  id: 'cluster/floating-address-foreign-server',
  title: 'Server is not on the network of a virtual IP address',
  severity: 'error',
  effect: 'prevents-failover',
  remedy: 'Give the server an address on the network, or remove it from the servers of the resource group.',
  sources: [{ title: 'ocf_heartbeat_IPaddr2(7)' }],
  appliesTo: [FloatingAddress],
  check(address, { index }) {
    const group = address.followsId === undefined ? undefined : groupOf(address.followsId, index);
    const strangers = (group?.serverIds ?? []).filter(
      (serverId) => !index.by(Address, 'serverId', serverId).some(({ networkId }) => networkId === address.networkId),
    );
    if (strangers.length === 0) return [];
    return [
      {
        message: `The virtual IP address ${address.ip} can fail over to ${formatNames(strangers.map((id) => index.get(id)))}, where no address on ${formatName(index, address.networkId)} is configured.`,
        related: strangers,
        suggestions: offerAddresses(strangers, [address.networkId], index),
      },
    ];
  },
});
