import { FailureDomain } from '../../src/kinds/common/index.ts';
import { change, extend } from '../rules/designs.ts';
import type { Variant } from './variant.ts';
import { postgresqlDesign } from './workloadVariants.ts';

export const VIP = 'floating-address-192-0-2-10';

export const pingDesign = change(postgresqlDesign, {
  [VIP]: { monitor: 'ping', pingHosts: ['192.0.2.1', '192.0.2.2'] },
});

/** The client network and one Corosync network are VLANs on a bond to two switches. */
export const bondedDesign = change(
  extend(postgresqlDesign, (build) => {
    for (const name of ['a', 'b']) build.add(FailureDomain, `switch-${name}`, `Switch ${name}`, { sort: 'switch' });
  }),
  {
    [VIP]: { monitor: 'ethmonitor' },
    ...Object.fromEntries(
      ['alice', 'bob'].flatMap((host) => [
        [
          `address-${host}-client`,
          { interfaceName: 'bond0.10', linkType: 'bond', vlanId: 10, domainIds: ['switch-a', 'switch-b'] },
        ],
        [
          `address-${host}-ring`,
          { interfaceName: 'bond0.20', linkType: 'bond', vlanId: 20, sharesLinkWithId: `address-${host}-client` },
        ],
      ]),
    ),
  },
);

export const linkVariants: readonly Variant[] = [
  { id: 'link-ping', title: 'Client link monitored by ping', design: pingDesign },
  { id: 'link-bond', title: 'VLANs on a bond, monitored by ethmonitor', design: bondedDesign },
];
