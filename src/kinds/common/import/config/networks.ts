import type { SourceLine } from '#core/model/imported.ts';
import { defaultSubnet } from '#core/network/addressAllocation.ts';
import { isInSubnet, parseSubnet, canonicalIp, subnetAround, subnetLookup } from '#core/network/subnet.ts';
import { leaveOut, type Located } from '#formats/config/source.ts';
import { Address, Network, type Server } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import { virtualAddressOf } from '#formats/pacemaker/agents.ts';
import type { Documents } from '#import/config/documents.ts';
import { PACEMAKER_FORMATS } from '#import/config/pacemakerFormats.ts';
import type { Hosts } from './hosts.ts';
import { Subnet } from '#kinds/common/model/elements/index.ts';

/** A server that uses a network, with its address if a file gives it. */
export interface Endpoint extends Located {
  readonly server: Server;
  readonly ip?: string | undefined;
}

export interface NetworkUse extends Located {
  readonly name: string;
  readonly purpose: Network['purpose'];
  /** An address in the network that belongs to no server. */
  readonly ip?: string | undefined;
  /** Networks that must be distinct from this one, such as the cluster's other Corosync links. */
  readonly apartFrom?: readonly Network[];
}

/** Groups the addresses that the files give into networks. */
export interface Networks {
  /** Finds or adds the network that connects the endpoints, and gives each of their servers an address in it. */
  link(use: NetworkUse, endpoints: readonly Endpoint[]): Network;
  /** Gives the servers an address in the network. */
  join(network: Network, endpoints: readonly Endpoint[]): void;
  /** Completes the networks in use with data from each host's own address list. */
  finish(): void;
}

export function createNetworks(draft: ConfigDraft, documents: Documents, hosts: Hosts): Networks {
  const subnetsOf = subnetLookup(knownSubnets(documents), ({ cidr }) => cidr);
  const narrowest = (ip: string): KnownSubnet | undefined => subnetsOf(ip).toSorted((a, b) => b.prefix - a.prefix)[0];
  /** Keyed by subnet, address, block of nearby addresses or, if there are no addresses, the name of the `NetworkUse`. */
  const networks = new Map<string, Network>();
  const addresses = new Map<string, Address[]>();
  /** The network of each address of a server. */
  const homes = new Map<string, Network>();
  const routed = new Set<string>();
  const names = new Map<string, number>();
  const keysOf = (ip: string): readonly string[] => [
    canonicalIp(ip) ?? ip,
    narrowest(ip)?.cidr ?? `near ${defaultSubnet(ip) ?? ip}`,
  ];

  const join: Networks['join'] = (network, endpoints) => {
    for (const { server, ip: given, at } of endpoints) {
      const home = given === undefined ? undefined : homes.get(`${server.id} ${keysOf(given)[0]}`);
      if (home && home !== network)
        draft.report(
          at,
          `${given} is already in the network ${home.name}, so the address of ${server.name} in ${network.name} is unknown.`,
        );
      const ip = home && home !== network ? undefined : given;
      if (ip !== undefined) homes.set(`${server.id} ${keysOf(ip)[0]}`, network);
      const key = `${network.id} ${server.id}`;
      const own = addresses.get(key) ?? [];
      addresses.set(key, own);
      const blank = own.find((address) => address.ip === '');
      if (
        ip === undefined
          ? own.length > 0
          : own.some((address) => (canonicalIp(address.ip) ?? address.ip) === keysOf(ip)[0])
      )
        continue;
      if (ip !== undefined && blank) {
        draft.set(blank, 'ip', ip, at);
        Reflect.set(blank, 'name', blank.ip);
      } else if (own.length < MAX_ADDRESSES) {
        const fields = { serverId: server.id, networkId: network.id, ip: ip ?? '' };
        const name = ip ?? `${server.name} on ${network.name}`;
        own.push(draft.add(Address, { name, at }, fields, ip === undefined ? ['ip'] : []));
      } else
        leaveOut(
          draft.report,
          { at },
          `${server.name} has too many addresses in one network. This one was not imported.`,
        );
      if (ip === undefined) continue;
      hosts.claim(ip, server);
      const subnet = narrowest(ip);
      // A peer whose own interface is in another subnet is reached through a router.
      if (
        subnet &&
        parseSubnet(network.cidr)?.bits === parseSubnet(subnet.cidr)?.bits &&
        !isInSubnet(ip, network.cidr) &&
        (networks.get(subnet.cidr) ?? network) === network &&
        !routed.has(subnet.cidr)
      ) {
        routed.add(subnet.cidr);
        draft.add(
          Subnet,
          { name: `${network.name} at ${server.name}`, at: subnet.at },
          { networkId: network.id, cidr: subnet.cidr },
        );
      }
      for (const one of keysOf(ip)) if (!networks.has(one)) networks.set(one, network);
    }
  };
  const add = ({ name, purpose, at }: NetworkUse, subnet: KnownSubnet | undefined): Network => {
    const count = (names.get(name) ?? 0) + 1;
    names.set(name, count);
    const origin = { name: count === 1 ? name : `${name} ${count}`, at };
    const network = draft.add(Network, origin, { cidr: '', purpose }, ['cidr']);
    if (subnet) draft.set(network, 'cidr', subnet.cidr, subnet.at);
    return network;
  };
  return {
    join,
    link: (use, endpoints) => {
      const ips = [use.ip, ...endpoints.map(({ ip }) => ip)].flatMap((ip) => ip ?? []);
      // The same address or subnet proves that two uses share a network. Nearby addresses only suggest it.
      const keys =
        ips.length === 0 ? [`for ${use.name}`] : [0, 1].flatMap((rank) => ips.map((ip) => keysOf(ip)[rank] ?? ''));
      const hasOtherAddress = (network: Network): boolean =>
        endpoints.some(
          ({ server, ip }) =>
            ip !== undefined && addresses.get(`${network.id} ${server.id}`)?.some((one) => one.ip !== ''),
        );
      const key = keys.find((one) => {
        const candidate = networks.get(one);
        return (
          candidate &&
          (!/^(?:near|for) /.test(one) || !(use.apartFrom?.includes(candidate) || hasOtherAddress(candidate)))
        );
      });
      const network = networks.get(key ?? '') ?? add(use, ips.map(narrowest).find(Boolean));
      if (key?.startsWith('near ')) {
        draft.report(
          use.at,
          `No file gives the subnet. Because of similar addresses, this was assumed to be the network ${network.name}.`,
        );
      }
      const similar = key === undefined && ips.length > 0 && keys.map((one) => networks.get(one)).find(Boolean);
      if (similar) {
        const message = `${network.name} was assumed to be a separate network, although ${similar.name} has similar addresses. If they share a subnet, one link may carry both. Add the output of ip address.`;
        draft.report(use.at, message, 'note');
      }
      if (use.purpose === 'client') draft.set(network, 'purpose', 'client', use.at);
      for (const one of keys) if (!networks.has(one)) networks.set(one, network);
      join(network, endpoints);
      return network;
    },
    finish: () => {
      const floating = new Set(draft.all(FloatingAddress).map(({ ip }) => canonicalIp(ip)));
      for (const document of documents('addresses')) {
        const server = hosts.findOf(document);
        for (const { ip, at } of server ? document.content : []) {
          const network = keysOf(ip)
            .map((key) => networks.get(key))
            .find(Boolean);
          if (!network)
            leaveOut(
              draft.report,
              { at },
              `No imported resource uses the network of ${ip}, so it was not imported.`,
              'note',
            );
          else if (server && !floating.has(canonicalIp(ip))) join(network, [{ server, ip, at }]);
        }
      }
    },
  };
}

/** The maximum number of nodes in a DRBD resource. */
const MAX_ADDRESSES = 32;

interface KnownSubnet extends Located {
  readonly cidr: string;
  readonly prefix: number;
}

/** The subnets of interfaces and virtual IP addresses. A /32 or /128 prefix does not count as a subnet. */
function knownSubnets(documents: Documents): readonly KnownSubnet[] {
  const subnets = new Map<string, KnownSubnet>();
  const add = (ip: string, prefix: number | undefined, at: SourceLine): void => {
    const cidr = prefix && prefix !== (ip.includes(':') ? 128 : 32) ? subnetAround(ip, prefix) : undefined;
    if (prefix && cidr !== undefined && !subnets.has(cidr)) subnets.set(cidr, { cidr, prefix, at });
  };
  for (const { ip, prefix, at } of documents('addresses').flatMap(({ content }) => content)) add(ip, prefix, at);
  const resources = [
    ...documents(...PACEMAKER_FORMATS).flatMap(({ content }) => content.resources),
    ...documents('reactor').flatMap(({ content }) => content.flatMap(({ start }) => start)),
  ];
  for (const resource of resources) {
    const address = resource.form === 'primitive' ? virtualAddressOf(resource) : undefined;
    if (address) add(address.ip, address.prefix, address.at);
  }
  return [...subnets.values()];
}
