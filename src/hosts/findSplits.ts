import type { Site } from '#kinds/common/index.ts';
import { siteOf, subnetOf, Address, Network } from '#kinds/common/index.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { subnetAround, parseSubnet } from '#core/network/subnet.ts';
import { groupBy } from '#core/model/groupBy.ts';

/** A subnet that a site needs for the addresses of its servers. */
export interface SiteSubnet {
  readonly network: Network;
  readonly site: Site;
  readonly cidr: string;
}

/** Finds the networks whose addresses are in one subnet for each site. The site that is in the main subnet, or else the first, keeps that. */
export function findSplits(index: DesignIndex): readonly SiteSubnet[] {
  return index.all(Network).flatMap((network) => {
    const prefix = parseSubnet(network.cidr)?.prefix ?? 24;
    const addresses = index.by(Address, 'networkId', network.id).filter((one) => subnetOf(one, index) === network);
    const sites = [...groupBy(addresses, ({ serverId }) => siteOf(serverId, index))].map(([site, own]) => {
      const [cidr, ...others] = new Set(own.map(({ ip }) => subnetAround(ip, prefix)));
      return { site, cidr: others.length === 0 ? cidr : undefined };
    });
    const main = sites.find(({ site, cidr }) => !site || cidr === network.cidr) ?? sites[0];
    return sites.flatMap(({ site, cidr }) =>
      site && cidr !== undefined && cidr !== main?.cidr ? { network, site, cidr } : [],
    );
  });
}
