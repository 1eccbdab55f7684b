import { rewrite, type Normalized } from '#core/model/valueFormat.ts';

/** True for a service unit name without its suffix. Allows the characters of systemd.unit(5) that need no quoting. */
export function isUnitName(text: string): boolean {
  return /^\w[\w.-]*(@[\w.-]+)?$/.test(text) && !OTHER_UNIT.test(text) && text.length <= 200;
}

const OTHER_UNIT = /\.(service|socket|target|timer|mount|automount|path|slice|scope|swap|device)$/;

export function unitFormat(text: string): Normalized {
  return rewrite(
    text,
    ['the prefix "systemd:"', (name) => name.replace(/^systemd:(?=.)/, '')],
    ['the suffix ".service"', (name) => name.replace(/(?<=.)(\.service)+$/, '')],
  );
}

export function isAgentName(text: string): boolean {
  return /^ocf:\w[\w.-]*:\w[\w.-]*$/.test(text);
}

/** Normalizes an OCF agent name. Older versions of pcs and crm_mon print a double colon: "ocf::heartbeat:pgsql". */
export function agentFormat(text: string): Normalized {
  return rewrite(text, ['a double colon', (name) => name.replace(/^ocf::+/, 'ocf:')]);
}

export function isPackageName(text: string): boolean {
  return /^[A-Za-z0-9][\w.+-]*$/.test(text);
}

export function isUserName(text: string): boolean {
  return /^[A-Za-z_][\w.-]{0,31}$/.test(text);
}

export interface PortRange {
  readonly protocol: 'tcp' | 'udp';
  readonly first: number;
  readonly last: number;
}

/** Reads "5432", "53/udp" or "49152-49215". Undefined if the text is invalid. */
export function parsePorts(text: string): PortRange | undefined {
  const [, from, to = from, protocol] = /^(\d{1,5})(?:-(\d{1,5}))?(?:\/(tcp|udp))?$/.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (!(first >= 1 && first <= last && last <= 65_535)) return undefined;
  return { protocol: protocol === 'udp' ? 'udp' : 'tcp', first, last };
}
