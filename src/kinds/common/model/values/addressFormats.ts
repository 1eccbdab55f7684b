import { fieldValue } from '#core/model/fieldValue.ts';
import { rewrite, type Normalized, type ValueContext } from '#core/model/valueFormat.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpv4 } from '#core/network/isIpAddress.ts';
import { isInSubnet, parseIp, parseSubnet } from '#core/network/subnet.ts';

/** Normalizes a host or domain name by removing the trailing dot. */
export function hostNameFormat(text: string): Normalized {
  return rewrite(text, [
    'a trailing dot',
    (name) => (name.endsWith('.') && isHostName(name.slice(0, -1)) ? name.slice(0, -1) : name),
  ]);
}

/** Normalizes a subnet by replacing a netmask with a prefix length. */
export function subnetFormat(text: string): Normalized {
  const [, address = '', mask = ''] = /^([^/]+)\/([^/]+)$/.exec(text) ?? [];
  const prefix = isIpv4(address) && isIpv4(mask) ? readPrefix(mask) : undefined;
  if (prefix === undefined) return { text, causes: [] };
  return { text: `${address}/${prefix}`, causes: ['a netmask instead of a prefix length'] };
}

/**
 * Normalizes an IP address by removing brackets and a prefix length or netmask. The prefix is removed only if it matches the element's network, or
 * else a network that contains the address.
 */
export function addressFormat(text: string, context: ValueContext): Normalized {
  const [, written = '', suffix] = /^([^/]+)(?:\/([^/]+))?$/.exec(text) ?? [];
  const bare = rewrite(written, ['brackets', (address) => address.replace(/^\[(.*:.*)\]$/, '$1')]);
  const bits = parseIp(bare.text)?.bits;
  if (bits === undefined) return { text, causes: [] };
  if (suffix === undefined) return bare;
  const prefix = bits === 32 || !isIpv4(suffix) ? readPrefix(suffix) : undefined;
  if (prefix === undefined || prefix > bits) return { text, causes: [] };
  const cause = `the ${isIpv4(suffix) ? 'netmask' : 'prefix length'} /${suffix}`;
  const subnets = subnetsOf(bare.text, context);
  if (subnets.length === 0 || subnets.some((cidr) => parseSubnet(cidr)?.prefix === prefix)) {
    return { text: bare.text, causes: [...bare.causes, cause] };
  }
  const conflict = `${cause}, but its network is ${subnets.join(' or ')}. Correct the network, or remove the prefix`;
  return { text, causes: [], conflict };
}

/** Normalizes the value of a field that takes an IP address or a host name. */
export function hostOrAddressFormat(text: string, context: ValueContext): Normalized {
  return text.endsWith('.') ? hostNameFormat(text) : addressFormat(text, context);
}

/** Parses a prefix length, given as a number ("24") or a netmask ("255.255.255.0"). */
function readPrefix(text: string): number | undefined {
  if (/^\d{1,3}$/.test(text)) return Number(text);
  const bits = isIpv4(text) ? parseIp(text)?.value.toString(2).padStart(32, '0') : undefined;
  return bits !== undefined && /^1*0*$/.test(bits) ? bits.lastIndexOf('1') + 1 : undefined;
}

/** The subnets to check an address against. Finds networks by field name, because importing the Network type would be circular. */
function subnetsOf(address: string, { element, index }: ValueContext): readonly string[] {
  const cidrs = (networks: typeof index.elements): string[] =>
    networks.flatMap((network) => {
      const cidr = fieldValue(network, 'cidr');
      return typeof cidr === 'string' ? [subnetFormat(cidr.trim()).text] : [];
    });
  const networkId = fieldValue(element, 'networkId');
  const own = typeof networkId === 'string' ? index.get(networkId) : undefined;
  if (own)
    return cidrs([own, ...index.referrers(own.id).map((one) => one.element)]).map((cidr) =>
      parseSubnet(cidr) ? cidr : 'not valid',
    );
  return [...new Set(cidrs(index.elements))].filter((cidr) => isInSubnet(address, cidr)).sort();
}
