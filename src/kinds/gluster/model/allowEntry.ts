import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { canonicalIp, isInSubnet, parseSubnet } from '#core/network/subnet.ts';

/**
 * True for an auth.allow or auth.reject entry that glusterd accepts and that can match a client: an address, a pattern with `*`
 * for whole groups, an IPv4 subnet or a hostname. glusterd rejects other wildcards and IPv6 subnets, and treats malformed
 * addresses as names (measured with GlusterFS 10.3).
 */
export function isAllowEntry(text: string): boolean {
  return isIpAddress(text) || isPattern(text) || isIpv4Subnet(text) || isNameEntry(text);
}

export function isNameEntry(text: string): boolean {
  return isHostName(text) && /[A-Za-z]/.test(text);
}

/** True if an auth.allow or auth.reject entry matches the IP address. Hostname entries never do. */
export function coversAddress(entry: string, ip: string): boolean {
  if (isPattern(entry)) return toRegExp(entry).test(ip);
  if (isIpv4Subnet(entry)) return isInSubnet(ip, entry);
  return canonicalIp(entry) !== undefined && canonicalIp(entry) === canonicalIp(ip);
}

/** The smallest subnet that contains the addresses of a pattern, or `*` for all. Any other entry is returned unchanged. */
export function widenPattern(entry: string): string {
  if (!isPattern(entry)) return entry;
  const isIpv6 = entry.includes(':');
  const groups = entry.split(isIpv6 ? ':' : '.');
  const fixed = groups
    .slice(
      0,
      groups.findIndex((group) => group === '*' || group === ''),
    )
    .slice(0, 7);
  if (fixed.length === 0) return '*';
  return isIpv6
    ? `${fixed.join(':')}::/${16 * fixed.length}`
    : `${[...fixed.map(Number), 0, 0, 0].slice(0, 4).join('.')}/${8 * fixed.length}`;
}

/** True for an address pattern with wildcards, such as "*", "10.77.*", "10.*.*.*" or "fd00:*". */
function isPattern(text: string): boolean {
  if (/^[0-9A-Fa-f]{1,4}(:[0-9A-Fa-f]{0,4})*:\*$/.test(text)) return true;
  const groups = text.split('.');
  const isGroup = (group: string): boolean => group === '*' || (/^\d{1,3}$/.test(group) && Number(group) <= 255);
  return groups.length <= 4 && groups.includes('*') && groups.every(isGroup);
}

/** True for an IPv4 subnet with a prefix length of at least 1. glusterd does not accept /0. */
function isIpv4Subnet(text: string): boolean {
  const subnet = parseSubnet(text);
  return subnet?.bits === 32 && subnet.prefix > 0;
}

function toRegExp(pattern: string): RegExp {
  return new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '.*')}$`, 'i');
}
