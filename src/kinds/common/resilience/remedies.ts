import { inSequence, type Edit } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { Remedy, RemedyContext } from '#kinds/contract/remedy.ts';
import { bondLinks, freeBondName, unbondedLinks } from '../edits/networks/bondLinks.ts';
import { addRedundantDomain, switchActions } from '../edits/servers/failureDomains.ts';
import { addSite } from '../edits/servers/sites.ts';
import { directUsersOf, membersOf, tiersOf } from '../model/services/dependencies.ts';
import { Address, Disk, FailureDomain, Network, Server, Service, Site, Tier } from '../model/elements/index.ts';
import { dependentsOf, nonRedundantDomains } from '../model/servers/failureDomains.ts';
import { FloatingAddress } from '../model/services/floatingAddresses.ts';
import { commonInterface, linksUnder } from '../model/links/links.ts';

/** Suggested improvements: redundant switches, bonds, link monitors, mirrored disks, power feeds and more members of tiers. */
export function remedies(context: RemedyContext): readonly Remedy[] {
  const { index } = context;
  const networks = index.all(Network).filter(({ id }) => index.by(Address, 'networkId', id).length > 0);
  return [
    ...networks.flatMap((network) => [
      ...addSwitches(network, index),
      ...addBonds(network, index),
      ...monitorLinks(network, index),
    ]),
    ...mirrorDisks('os', index),
    ...mirrorDisks('data', index),
    ...index.all(FailureDomain).flatMap((domain) => duplicateFeed(domain, context)),
    ...growTiers(context),
  ];
}

/** Adds a server to a tier, or beside a single web server or balancer that others depend on. Replicating other data is a decision for the author. */
function growTiers({ index, actionOf }: RemedyContext): readonly Remedy[] {
  const singles = index
    .all(Service)
    .filter((service) => canRunSideBySide(service) && tiersOf(service, index).length === 0)
    .filter((service) => directUsersOf(service, index).length > 0);
  const tiers = index.all(Tier).filter((tier) => membersOf(tier, index).every(({ type }) => type === Service.type));
  return [...tiers, ...singles].flatMap(({ id }): Remedy[] => {
    const action = actionOf(id, 'grow-tier');
    if (!action) return [];
    const tier = index.find(Tier, id);
    // An even number of members survives no more failures than the odd number below it.
    const isPairNeeded = tier?.needs === 'majority' && tier.memberIds.length % 2 === 1;
    const label = isPairNeeded ? `Add two more servers to ${tier.name}` : action.label;
    return [
      ...(tier ? growAtNewSite(tier, action.edit, index) : []),
      {
        id: `grow ${id} from ${tier?.memberIds.length ?? 1}`,
        label,
        edit: isPairNeeded ? inSequence([action.edit, action.edit]) : action.edit,
        addsServer: true,
      },
    ];
  });
}

/** A tier that spans sites can get a member at a further one, which breaks the tie between two. */
function growAtNewSite(tier: Tier, grow: Edit, index: DesignIndex): readonly Remedy[] {
  const sites = membersOf(tier, index).flatMap((member) =>
    ancestorsOf(index, member.id).filter((one) => isA(Site, one) && one.scale === 'site'),
  );
  if (new Set(sites).size < 2) return [];
  const locate = buildEdit(index.catalog, (builder) => {
    const added = builder.index.find(Service, builder.index.find(Tier, tier.id)?.memberIds.at(-1));
    const server = builder.index.find(Server, added?.serverId);
    if (server) builder.patch(server, { siteId: addSite(builder, 'site', undefined).id, domainIds: undefined });
  });
  const id = `site for ${tier.id} from ${tier.memberIds.length}`;
  return [
    { id, label: `Add a server at a new site to ${tier.name}`, edit: inSequence([grow, locate]), addsServer: true },
  ];
}

function canRunSideBySide(service: Service): boolean {
  return ['web', 'nginx', 'haproxy'].includes(service.role);
}

function addSwitches(network: Network, index: DesignIndex): readonly Remedy[] {
  return switchActions(network, index).map(({ label, edit }) => ({
    id: `switches ${network.id}`,
    label: `${label} to the ${network.name} network${describeBondName(network, index)}`,
    edit,
  }));
}

function addBonds(network: Network, index: DesignIndex): readonly Remedy[] {
  if (unbondedLinks(network, index).length === 0) return [];
  const label = `Bond the links of all servers to the ${network.name} network${describeBondName(network, index)}`;
  return [
    { id: `bond ${network.id}`, label, edit: buildEdit(index.catalog, (builder) => bondLinks(builder, network)) },
  ];
}

function describeBondName(network: Network, index: DesignIndex): string {
  const links = unbondedLinks(network, index);
  return links.some(({ interfaceName }) => interfaceName) ? `, as ${freeBondName(links, index)}` : '';
}

/** The interface name to use if the design has none. A guess is safe, because the preflight checks stop if a host has no such interface. */
const ASSUMED_INTERFACE = 'eth0';

function monitorLinks(network: Network, index: DesignIndex): readonly Remedy[] {
  const addresses = index.by(FloatingAddress, 'networkId', network.id).filter(({ monitor }) => monitor === undefined);
  const links = [...new Set(addresses.flatMap((address) => linksUnder(address, index)))].filter(
    (link) => link !== undefined,
  );
  const isNamed = addresses.every((address) => commonInterface(address, index) !== undefined);
  if (links.length === 0 || (!isNamed && links.some(({ interfaceName }) => interfaceName !== undefined))) return [];
  const edit = buildEdit(index.catalog, (builder) => {
    for (const address of addresses) builder.patch(address, { monitor: 'ethmonitor' });
    for (const link of isNamed ? [] : links) builder.patch(link, { interfaceName: ASSUMED_INTERFACE });
  });
  const label = `Monitor the links to the ${formatName(index, network.id)} network with ethmonitor`;
  return [
    {
      id: `monitor ${network.id}`,
      label: isNamed ? label : `${label}, assuming the interface ${ASSUMED_INTERFACE}`,
      edit,
    },
  ];
}

function mirrorDisks(purpose: Disk['purpose'], index: DesignIndex): readonly Remedy[] {
  const disks = index.all(Disk).filter((disk) => disk.purpose === purpose && (disk.raid ?? 'none') === 'none');
  if (disks.length === 0) return [];
  const edit = buildEdit(index.catalog, (builder) => {
    for (const disk of disks) builder.patch(disk, { raid: 'raid-1', raidDisks: 2 });
  });
  return [{ id: `mirror ${purpose}`, label: `Mirror the ${purpose === 'os' ? 'OS' : 'data'} disks with RAID 1`, edit }];
}

function duplicateFeed(feed: FailureDomain, { index, singleFeedIds }: RemedyContext): readonly Remedy[] {
  const dependents = dependentsOf(feed, index).filter(
    (element) => !singleFeedIds.has(element.id) && nonRedundantDomains(element, index).includes(feed),
  );
  if (feed.sort !== 'power-feed' || dependents.length === 0) return [];
  const edit = buildEdit(index.catalog, (builder) => addRedundantDomain(builder, feed, dependents));
  return [{ id: `feed ${feed.id}`, label: `Add a second power feed beside ${feed.name}`, edit }];
}
