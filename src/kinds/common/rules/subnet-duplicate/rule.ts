import { parseSubnet } from '../../../../core/network/subnet.ts';
import { findDuplicates } from '../../../../core/rules/findDuplicates.ts';
import { formatNames } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Network } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/subnet-duplicate',
  title: 'Two networks with one subnet',
  severity: 'warning',
  remedy: 'Give each network a subnet of its own, or draw one network.',
  sources: [
    { title: "DRBD user's guide, configuring Pacemaker fencing: two rings" },
    { title: 'corosync.conf(5), link' },
  ],
  appliesTo: [Network],
  check(network, { index }) {
    const others = findSharers(network, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${network.name} and ${formatNames(others)} are all ${network.cidr}, and so one network for the servers.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(Network, ({ cidr }) => (parseSubnet(cidr) ? [cidr] : []));
