import { defineConflictRule, describeConflict } from '#core/rules/defineConflictRule.ts';
import { NETWORK_SUBNET } from '../../model/claims.ts';
import type { Subnet, Network } from '#kinds/common/model/elements/index.ts';
import { ROUTED_SUBNET } from '#kinds/common/model/claims.ts';

export const rule = defineConflictRule<Network | Subnet>({
  id: 'common/subnet-duplicate',
  title: 'Duplicate subnet',
  severity: 'warning',
  remedy: 'Assign a unique subnet to each network, or merge the networks.',
  sources: [
    { title: "DRBD user's guide, configuring Pacemaker fencing: two rings" },
    { title: 'corosync.conf(5), link' },
  ],
  claims: [NETWORK_SUBNET, ROUTED_SUBNET],
  message: (network, conflicts) =>
    conflicts.all[0].overlap === 'same'
      ? `${network.name} shares the subnet ${network.cidr} with ${conflicts.names}, so servers treat them as one network.`
      : describeConflict(network, conflicts),
});
