import type { ElementId } from '#core/model/element.ts';
import { defaultSubnet, nextAddress } from '#core/network/addressAllocation.ts';
import { isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import type { DraftBuilder } from '#import/draftBuilder.ts';
import type { DrawnLink } from '#import/exported/drawnTopology.ts';
import { drawnIp } from '#import/exported/drawnValues.ts';
import type { NetworkPlan, NetworkPlanner, Purpose } from '#import/exported/networkPlanner.ts';
import type { ImportState } from '#import/exported/topologyImport.ts';
import { Address, Network } from '../model/elements/index.ts';
import { isInterfaceName } from '../model/links/links.ts';
import { ASSUMED_NETWORKS } from './importServers.ts';

const ASSUMED: Readonly<Record<Purpose, NetworkPlan>> = {
  client: { name: 'client', cidr: '192.0.2.0/24', purpose: 'client' },
  replication: { name: 'replication', cidr: '10.1.1.0/24', purpose: 'replication' },
  cluster: { name: 'ring', cidr: '10.2.1.0/24', purpose: 'cluster' },
  storage: { name: 'storage', cidr: '10.10.1.0/24', purpose: 'storage' },
};

const PURPOSES: readonly (readonly [RegExp, Network['purpose']])[] = [
  [/repl|drbd/i, 'replication'],
  [/ring|cluster|corosync|heartbeat/i, 'cluster'],
  [/storage|\bsan|iscsi|nfs|gluster/i, 'storage'],
  [/manage|mgmt|bmc|ipmi/i, 'management'],
];

/** Imports the networks that are drawn, with the addresses of the servers in them. */
export function importDrawnNetworks(context: ImportState): void {
  const { builder } = context;
  for (const part of context.parts('network')) {
    const lines = context.linksFrom(part, 'line');
    const shown = part.details.find((text) => text.length <= 60 && parseSubnet(text));
    const [ip] = lines.flatMap(({ link }) => drawnIp(link) ?? []);
    const cidr = shown ?? defaultSubnet(ip ?? '') ?? `10.20.${(builder.all(Network).length % 255) + 1}.0/24`;
    const purpose = PURPOSES.find(([pattern]) => pattern.test(part.name))?.[1] ?? 'client';
    const networkId = context.add(Network, part, { cidr, purpose });
    context.assume('The purpose of each network was derived from its name.');
    if (shown === undefined)
      context.assume('The graph specifies no subnets. They were derived from the addresses, or assigned.');
    const unnumbered: ElementId[] = [];
    for (const { link, to } of lines) {
      const [serverId, address] = [to.role === 'server' ? context.idOf(to) : undefined, drawnIp(link)];
      if (serverId === undefined) continue;
      context.take(link);
      if (address === undefined) unnumbered.push(serverId);
      else builder.add(Address, address, { serverId, networkId, ip: address, ...linkFields(link) });
    }
    attachServers(context, networkId, unnumbered);
  }
}

function linkFields({ label }: DrawnLink): Pick<Address, 'interfaceName' | 'linkType' | 'vlanId'> {
  const words = label.split(', ').slice(1);
  const interfaceName = words.find((word) => word !== 'bond' && isInterfaceName(word));
  const vlanId = Number(/, VLAN (\d+)$/.exec(label)?.[1]);
  return {
    ...(interfaceName !== undefined && { interfaceName }),
    ...(words.some((word) => word.startsWith('bond')) && { linkType: 'bond' }),
    ...(vlanId >= 1 && vlanId <= 4094 && { vlanId }),
  };
}

export function createNetworkPlanner(state: ImportState): NetworkPlanner {
  return {
    shared: (purpose, serverIds) => sharedNetwork(state, purpose, serverIds),
    around: (address, serverIds) => networkAround(state, address, serverIds),
    assume: (plan, serverIds) => assumeNetwork(state, plan, serverIds),
    attach: (networkId, serverIds) => attachServers(state, networkId, serverIds),
    freeAddress: (networkId, from) => createAllocator(state.builder, networkId)(from),
  };
}

function sharedNetwork(context: ImportState, purpose: Purpose, serverIds: readonly ElementId[]): ElementId {
  const drawn = context.parts('network').filter((part) => {
    const attached = new Set(context.linksFrom(part, 'line').map(({ to }) => context.idOf(to)));
    return serverIds.every((id) => attached.has(id));
  });
  const ids = new Set(drawn.map(context.idOf));
  const networks = ids.size === 0 ? [] : context.builder.all(Network).filter(({ id }) => ids.has(id));
  const network = networks.find((one) => one.purpose === purpose) ?? networks[0];
  if (!network) return assumeNetwork(context, ASSUMED[purpose], serverIds);
  context.assume('The graph does not specify which network carries which traffic. It was chosen by purpose.');
  return network.id;
}

function networkAround(
  context: ImportState,
  { ip, purpose }: { readonly ip: string; readonly purpose: Purpose },
  serverIds: readonly ElementId[],
): ElementId {
  const networks = context.builder.all(Network);
  const cidr = networks.find((network) => isInSubnet(ip, network.cidr))?.cidr ?? defaultSubnet(ip);
  const plan = ASSUMED[purpose];
  return assumeNetwork(
    context,
    cidr === undefined || cidr === plan.cidr ? plan : { name: cidr, cidr, purpose },
    serverIds,
  );
}

function assumeNetwork(
  context: ImportState,
  { name, ...fields }: NetworkPlan,
  serverIds: readonly ElementId[],
): ElementId {
  const { builder } = context;
  const known = builder.all(Network).find(({ cidr }) => cidr === fields.cidr);
  const networkId = known?.id ?? builder.add(Network, name, fields);
  if (!known) reportAssumed(context);
  attachServers(context, networkId, serverIds);
  return networkId;
}

function attachServers(context: ImportState, networkId: ElementId, serverIds: readonly ElementId[]): void {
  const { builder } = context;
  const addresses = builder.all(Address).filter((one) => one.networkId === networkId);
  const attached = new Set(addresses.map(({ serverId }) => serverId));
  const missing = [...new Set(serverIds)].filter((id) => !attached.has(id));
  if (missing.length === 0) return;
  reportAssumed(context);
  const isFull = addresses.at(-1)?.ip === '';
  const allocate = isFull ? () => '' : createAllocator(builder, networkId);
  for (const serverId of missing) {
    const ip = allocate();
    builder.add(Address, ip, { serverId, networkId, ip });
  }
}

function reportAssumed({ parts, assume }: ImportState): void {
  assume(
    parts('network').length > 0 ? 'Networks and addresses that are needed but not shown were added.' : ASSUMED_NETWORKS,
  );
}

function createAllocator(builder: DraftBuilder, networkId: ElementId): (from?: number) => string {
  const cidr = builder.all(Network).find(({ id }) => id === networkId)?.cidr ?? '';
  const used = new Set(
    builder.everything().flatMap((one) => ('ip' in one ? [one.ip] : 'port' in one ? [one.port] : [])),
  );
  let isFull = false;
  return (from) => {
    const ip = isFull ? undefined : nextAddress(cidr, (text) => !used.has(text), from);
    isFull = ip === undefined;
    used.add(ip);
    return ip ?? '';
  };
}
