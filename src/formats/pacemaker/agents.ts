import { isIpv4 } from '#core/network/isIpAddress.ts';
import type { Primitive } from './pacemakerConfig.ts';
import { settingOf, type Located } from '../config/source.ts';
import type { Agent } from './cib.ts';

/** The resource agents that have an equivalent in a design, other than a service. */
const AGENTS = {
  drbd: /^ocf:drbd$/,
  filesystem: /^ocf:Filesystem$/,
  address: /^ocf:(?:IPaddr2?|IPv6addr)$/,
  'volume-group': /^ocf:LVM(?:-activate)?$/,
  dlm: /^ocf:controld$|^(?:systemd|lsb|service):dlm/,
  'lock-daemon': /^ocf:(?:lvmlockd|clvmd?|o2cb)$|^(?:systemd|lsb|service):(?:lvmlockd|clvmd|o2cb)/,
  'link-monitor': /^ocf:(?:pingd?|ethmonitor)$/,
  'nfs-server':
    /^ocf:(?:nfsserver|ganesha-nfsd)$|^(?:systemd|lsb|service):nfs-?(?:kernel-server|server|ganesha)(?:\.service)?$/,
  export: /^ocf:exportfs$/,
  fence: /^stonith:/,
  'nfs-notify': /^ocf:nfsnotify$/,
  remote: /^ocf:remote$/,
} as const;

export type AgentKind = keyof typeof AGENTS | 'service';

export function kindOf({ agent }: { readonly agent: Agent }): AgentKind {
  const name = `${agent.standard}:${agent.type}`;
  return (Object.keys(AGENTS) as (keyof typeof AGENTS)[]).find((kind) => AGENTS[kind].test(name)) ?? 'service';
}

export function parameterOf({ parameters }: Primitive, ...names: readonly string[]): string | undefined {
  return settingOf(parameters, ...names)?.value;
}

/** The absolute paths in the parameters of a resource, also those in lists and command lines. */
export function pathsOf({ parameters }: Primitive): readonly string[] {
  return parameters.flatMap(({ value }) =>
    [...new Set([value, ...value.split(/[\s=,"']/, 50)])].filter((word) => word.startsWith('/')),
  );
}

/** The nodes that a fence device lists as its targets. */
export function fencedNodesOf(primitive: Primitive): readonly (Located & { readonly name: string })[] {
  const list = settingOf(primitive.parameters, 'pcmk_host_list') ?? settingOf(primitive.parameters, 'pcmk_host_map');
  if (!list || kindOf(primitive) !== 'fence') return [];
  return (list.value.replace(/[:=][^;\s]*/g, '').match(/[^\s,;]+/g) ?? []).map((name) => ({ name, at: list.at }));
}

/** The volume group that a resource activates. */
export function volumeGroupOf(primitive: Primitive): string | undefined {
  return kindOf(primitive) === 'volume-group' ? parameterOf(primitive, 'vgname', 'volgrpname') : undefined;
}

/** The address that a resource manages, if it is a virtual IP address. */
export function virtualAddressOf(
  primitive: Primitive,
): (Located & { readonly ip: string; readonly prefix: number | undefined }) | undefined {
  const address = kindOf(primitive) === 'address' ? settingOf(primitive.parameters, 'ip', 'ipv6addr') : undefined;
  const mask = parameterOf(primitive, 'cidr_netmask', 'netmask') ?? '';
  const bits = isIpv4(mask)
    ? mask
        .split('.')
        .map((byte) => Number(byte).toString(2))
        .join('')
        .replaceAll('0', '').length
    : undefined;
  return address && { ip: address.value, prefix: /^\d{1,3}$/.test(mask) ? Number(mask) : bits, at: address.at };
}

/** Parses a Pacemaker duration, such as `90`, `2min` or `500ms`, into whole seconds. NaN if it is invalid. */
export function readSeconds(text: string): number {
  const [, amount, unit = ''] = /^(\d{1,9}) ?(ms|msec|s|sec|m|min|h|hr)?$/i.exec(text) ?? [];
  const factor = /^ms/i.test(unit) ? 0.001 : /^m/i.test(unit) ? 60 : /^h/i.test(unit) ? 3_600 : 1;
  return Math.round(Number(amount) * factor);
}
