// The ways in which inventories write addresses, sizes and systems.
import { TARGET_OS, type TargetOs } from '#core/model/design.ts';
import { looksLikeAddress } from '#import/hostList.ts';

/** The unit at the end of a title, as in "Size (TB)" or "memoryMB". */
export const TITLE_UNIT = /(?:(?: in)?[ _([/]+|(?<=memory|ram|size|disk))([MGTP]i?B)[)\]]?$/i;

/** True for what people write in a cell that has no value. */
export function isBlank(text: string): boolean {
  return /^(?:[-–—?/]*|#?n\/a|n\.a\.|none|null|tb[acd]|unknown|dhcp)$/i.test(text);
}

/** The addresses in a cell, without remarks in parentheses. Any other text is returned whole. */
export function addressesIn(text: string): readonly string[] {
  const parts = text
    .replace(/\([^()]*\)/g, ' ')
    .replace(/ ?\/ ?(?=\d{1,3}(?![\d.:])|255\.)/g, '/')
    .split(/[\s,;|]+(?:\/ )?/)
    .filter(Boolean);
  return parts.length > 0 && parts.every(looksLikeAddress) ? parts : [text];
}

/** The prefix length or netmask in "255.255.255.0", "/24", "24" or "10.0.0.0/24". */
export function maskIn(text: string): string | undefined {
  return /^(?:[\da-f.:]*\/)?(255\.\d+\.\d+\.\d+|\d{1,2})$/i.exec(text)?.[1];
}

/**
 * A size as `parseSize` takes it, from "16G", "500GB SSD", or a number with the `unit` of its column. Undefined for any other text. Memory is
 * always counted in powers of two, whatever its unit says.
 */
export function sizeIn(text: string, unit: string | undefined, isMemory = false): string | undefined {
  const [, amount, own] = /^(\d(?:[\d.,' ]*\d)?) ?(?:([MGTP]i?B?)(?: \(?[a-z][^+,]*)?)?$/i.exec(text) ?? [];
  const [prefix, ...rest] = (own ?? unit ?? '').toUpperCase();
  if (amount === undefined || prefix === undefined) return undefined;
  return `${amount} ${prefix}${isMemory || rest.join('') !== 'B' ? 'iB' : 'B'}`;
}

const FAMILIES: readonly (readonly [string, RegExp])[] = [
  ['debian', /debian/i],
  ['ubuntu', /ubuntu/i],
  ['el', /rhel|red ?hat|centos|rocky|alma|oracle ?linux|^o?el ?-?\d/i],
  ['sles', /sles|suse linux/i],
];

/** True for the name of an operating system, also one that Quorate has no bundle for. */
export function looksLikeOs(text: string): boolean {
  return FAMILIES.some(([, name]) => name.test(text)) || /windows|\blinux|bsd\b|esxi|proxmox|fedora/i.test(text);
}

/** The target OS that a text such as "Rocky Linux 9.4" names. */
export function targetOsIn(text: string): TargetOs | undefined {
  const family = FAMILIES.find(([, name]) => name.test(text))?.[0];
  const [, major, minor] = /(\d\d?)(?:\.?(\d\d))?/.exec(text) ?? [];
  const name = `${family}-${family === 'ubuntu' ? `${major}.${minor ?? '04'}` : major}`;
  return (Object.keys(TARGET_OS) as TargetOs[]).find((one) => one === name);
}
