import type { Namespace } from '#core/claims/claim.ts';
import { memoizeText } from '#core/lazy.ts';
import { canonicalIp, parseSubnet } from '#core/network/subnet.ts';
import { parsePorts } from './values/serviceFormats.ts';

// The namespaces that several kinds claim values in.

export const IP_ADDRESSES: Namespace = { label: 'address', keyOf: memoizeText(canonicalIp) };

/** The key of a subnet is its address family followed by the bits of its prefix. */
export const SUBNETS: Namespace = {
  label: 'subnet',
  keyOf: memoizeText((text) => {
    const subnet = parseSubnet(text);
    const bits = subnet?.value.toString(2).padStart(subnet.bits, '0').slice(0, subnet.prefix);
    return subnet && `${subnet.bits === 32 ? 4 : 6}${bits}`;
  }),
  containersOf: memoizeText((key) => Array.from({ length: key.length - 1 }, (_, at) => key.slice(0, at + 1))),
};

/** drbdadm equates a short name with an FQDN that starts with it, but not two FQDNs. */
export const HOST_NAMES: Namespace = {
  label: 'hostname',
  containment: 'differs only in its domain from the hostname of',
  keyOf: (text) => text.toLowerCase(),
  containersOf: (key) => (key.includes('.') ? key.split('.', 1) : []),
};

/** A range has the key of its protocol, which contains all single ports. */
export const PORTS: Namespace = {
  label: 'port',
  containment: 'is also used by',
  keyOf: memoizeText((text) => {
    const range = parsePorts(text);
    return range && (range.first === range.last ? `${range.protocol} ${range.first}` : range.protocol);
  }),
  containersOf: (key) => (key.includes(' ') ? key.split(' ', 1) : []),
  overlap(...texts) {
    const [a, b] = texts.map(parsePorts);
    return a !== undefined && b !== undefined && a.first <= b.last && b.first <= a.last;
  },
};

/** Mount points and other directories of a server. */
export const PATHS: Namespace = {
  label: 'directory',
  keyOf: memoizeText(normalizePath),
  containersOf: memoizeText((key) =>
    key === '/' ? [] : [...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index) || '/'),
  ),
};

/** Block devices. A logical volume has two names (lvm(8)), and a disk contains its partitions. */
export const DEVICES: Namespace = {
  label: 'device',
  keyOf: memoizeText(normalizeDevice),
  containersOf: memoizeText((key) => PARTITION.exec(key)?.slice(1).filter(Boolean) ?? []),
};

/** The partition names of the kernel, of udev and of kpartx. */
const PARTITION =
  /^(?:(\/dev\/(?:[shv]d|xvd|dasd)[a-z]+)|(\/dev\/(?:cciss\/|mapper\/)?\w+\d)p|(\/dev\/(?:disk|mapper)\/.+)-part|(\/dev\/mapper\/mpath[a-z]+))\d+$/;

export const VOLUME_GROUPS: Namespace = { label: 'volume group' };

/** iSCSI names and WWPNs, of both initiators and targets. */
export const PORT_NAMES: Namespace = {
  label: 'name',
  keyOf: (text) => (/^(?:0x)?[\da-f:]+$/i.test(text) ? text.replace(/^0x|:/gi, '') : text).toLowerCase(),
};

/** The volume group of a device that is named like a logical volume. */
export const volumeGroupOfDevice = memoizeText(
  (device) => /^\/dev\/(?!mapper\/|md\/|cciss\/)([^/]+)\/[^/]+$/.exec(normalizeDevice(device))?.[1],
);

function normalizePath(path: string): string {
  return path.replace(/\/+/g, '/').replace(/(?<=.)\/$/, '');
}

function normalizeDevice(device: string): string {
  const path = normalizePath(device);
  const [, group, volume] = /^\/dev\/mapper\/((?:[^/-]|--)+)-(?!part\d+$)((?:[^/-]|--)+)$/.exec(path) ?? [];
  return group === undefined ? path : `/dev/${group}/${volume}`.replaceAll('--', '-');
}
