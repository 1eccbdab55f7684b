import type { EditBuilder } from '#core/edits/editBuilder.ts';
import type { Site } from '../../model/elements/index.ts';
import { Address, Subnet, Network } from '../../model/elements/index.ts';
import { addressWithSameHostBits, nextSubnet } from '#core/network/addressAllocation.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { Verdict } from '#core/edits/verdict.ts';
import { allow, refuse } from '#core/edits/verdict.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { isWithin } from '../../model/servers/isSeparated.ts';
import type { Edit } from '#core/edits/edit.ts';
import type { Addressed } from '../../model/servers/subnets.ts';
import { subnetOf } from '../../model/links/subnetOf.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { indexDesign } from '#core/model/designIndex.ts';
import { isUnclaimed } from '#core/claims/allocate.ts';
import { SERVER_ADDRESS } from '../../model/claims.ts';
import { nextFreeAddress } from './networks.ts';
import { nameAfterFieldChange, patchWithDerivedNames } from '#core/edits/rename.ts';

/** Gives a location its own subnet in a network, by default the next free one. `followLocations` then moves its addresses. */
export function addSubnet(builder: EditBuilder, network: Network, site: Site, wanted?: string): void {
  const { index } = builder;
  const taken = [...index.all(Network), ...index.all(Subnet)].map((one) => one.cidr);
  const cidr = wanted ?? nextSubnet(network.cidr, taken);
  if (cidr !== undefined && !hasSubnet(network, site, index))
    builder.add(Subnet, `${network.name} at ${site.name}`.slice(0, MAX_NAME_LENGTH), {
      networkId: network.id,
      locationId: site.id,
      cidr,
    });
}

function hasSubnet(network: Network, site: Site, index: DesignIndex): boolean {
  return index.by(Subnet, 'networkId', network.id).some(({ locationId }) => locationId === site.id);
}

export function splitNetwork(network: Network, site: Site, index: DesignIndex): Verdict {
  if (hasSubnet(network, site, index)) return refuse(`${site.name} already has its own subnet in ${network.name}.`);
  if (!parseSubnet(network.cidr)) return refuse(`Enter a valid subnet for ${network.name} first.`);
  return allow(
    `Add a routed subnet of ${network.name} at ${site.name}`,
    buildEdit(index.catalog, (builder) => addSubnet(builder, network, site)),
  );
}

/** The networks in which the servers of a location have addresses. */
export function networksAt(site: Site, index: DesignIndex): readonly Network[] {
  return index
    .all(Network)
    .filter(({ id }) => index.by(Address, 'networkId', id).some(({ serverId }) => isWithin(serverId, site.id, index)));
}

/** Moves each address into its subnet if it is new, if its server has changed locations, or if a subnet was added or deleted. */
export function followLocations(before: DesignIndex, after: DesignIndex): Edit {
  if (before.all(Subnet).length + after.all(Subnet).length === 0) return (design) => design;
  const addressed = after.elements.filter((one): one is Addressed => 'ip' in one && 'networkId' in one);
  return (design) =>
    addressed.reduce((current, element) => {
      const [old, subnet] = [before.get(element.id) as Addressed | undefined, subnetOf(element, after)];
      const isMoved = !old || (old.ip === element.ip && subnetOf(old, before)?.id !== subnet?.id);
      if (!subnet || !isMoved || !isIpAddress(element.ip) || isInSubnet(element.ip, subnet.cidr)) return current;
      const [index, same] = [indexDesign(current, after.catalog), addressWithSameHostBits(subnet.cidr, element.ip)];
      const ip = same !== undefined && isUnclaimed(index, SERVER_ADDRESS, same) ? same : nextFreeAddress(index, subnet);
      return ip === undefined
        ? current
        : patchWithDerivedNames(after.catalog, current, element.id, { ip, ...nameAfterFieldChange(element, 'ip', ip) });
    }, design);
}
