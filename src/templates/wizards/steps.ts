import { claimTable } from '#core/claims/claimTable.ts';
import { nextFreeValue } from '#core/edits/nextValue.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { countFreeHosts } from '#core/network/addressAllocation.ts';
import { parseSubnet } from '#core/network/subnet.ts';
import { IP_ADDRESSES, isDefaultSubnet, Network, openNetworks } from '#kinds/common/index.ts';
import { BuildError, type Builder } from '../builder.ts';

/** The purpose and the name of the network for each subnet parameter. */
const NETWORKS = {
  clientSubnet: { purpose: 'client', name: 'client' },
  replicationSubnet: { purpose: 'replication', name: 'replication' },
  ringSubnet: { purpose: 'cluster', name: 'ring' },
  storageSubnet: { purpose: 'storage', name: 'storage' },
};

/**
 * Adds the network for a subnet parameter, unless the design has a network with that purpose. Throws if the network has too few free addresses for
 * the hosts.
 */
export function ensureNetwork(builder: Builder, parameter: keyof typeof NETWORKS, cidr: string, hosts: number): void {
  const { purpose, name } = NETWORKS[parameter];
  const known = openNetworks(builder.index).find((network) => network.purpose === purpose);
  if (known) {
    const taken = [...claimTable(builder.index, IP_ADDRESSES).byElement.values()].flat().map(({ text }) => text);
    const free = countFreeHosts(known.cidr, taken);
    if (free >= hosts) return;
    // No parameter can fix this: the design's existing network is used, whatever subnet was entered.
    throw new BuildError(
      `${hosts} addresses are required, but ${known.name} has only ${free} free. Enlarge its subnet first.`,
    );
  }
  const taken = builder.index.all(Network).find((network) => network.cidr === cidr);
  // The proposed subnet can be that of a SAN fabric. The edits that follow then choose a free one.
  if (taken && isDefaultSubnet(cidr) && !openNetworks(builder.index).includes(taken)) return;
  if (taken)
    throw new BuildError(
      `The ${taken.name} network has the subnet ${cidr} too. Choose another for one of them.`,
      parameter,
    );
  const room = countFreeHosts(cidr);
  // A rule reports a malformed subnet.
  if (parseSubnet(cidr) && room < hosts)
    throw new BuildError(`${hosts} addresses are required, but ${cidr} has only ${room} for hosts.`, parameter);
  const id = builder.drop('network');
  builder.set(id, 'purpose', purpose);
  builder.set(id, 'cidr', cidr);
  builder.rename(id, name);
}

/** Adds `count` servers. They take `names` (at most `count`) in order, and the remaining servers continue the numbering. */
export function addServers(builder: Builder, count: number, names: readonly string[]): readonly ElementId[] {
  const surplus = names.slice(count).join(', ');
  if (surplus !== '')
    throw new BuildError(
      `Too many hostnames: the number of servers is ${count}, which leaves none for ${surplus}.`,
      'hostNames',
    );
  return Array.from({ length: count }, (_, at) => {
    const name = names[at] ?? nextInRow(names, builder);
    const isTaken = elementsOf(builder).some(
      (element) => String(fieldValue(element, 'hostName')).toLowerCase() === name?.toLowerCase(),
    );
    if (isTaken) throw new BuildError(`A server named ${name} already exists. Choose another name.`, 'hostNames');
    const id = builder.drop('server');
    if (name !== undefined) builder.set(id, 'hostName', name);
    return id;
  });
}

/** The next name in a series: web3 after web1 and web2. Undefined if the names are not numbered. */
function nextInRow(names: readonly string[], builder: Builder): string | undefined {
  const last = names.at(-1) ?? '';
  const taken = new Set(elementsOf(builder).map((element) => String(fieldValue(element, 'hostName')).toLowerCase()));
  return /^[^.]*\d(\.|$)/.test(last) ? nextFreeValue(last, (name) => !taken.has(name.toLowerCase())) : undefined;
}

/** Adds a data disk of this size, in bytes, to a server. */
export function addDataDisk(builder: Builder, serverId: ElementId, size: number | undefined): ElementId {
  const id = builder.drop('disk-data', serverId);
  return withSize(builder, id, size);
}

export function withSize(builder: Builder, id: ElementId, size: number | undefined): ElementId {
  if (size !== undefined) builder.set(id, 'size', size);
  return id;
}

/** Puts servers into a new cluster, and returns it. */
export function addClusterOf(builder: Builder, serverIds: readonly ElementId[]): ElementId {
  const id = builder.drop('cluster');
  for (const serverId of serverIds) builder.move(serverId, id);
  return id;
}

function elementsOf({ design }: Builder): readonly ElementBase[] {
  return Object.values(design.elements);
}
