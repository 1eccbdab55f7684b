import { isIpAddress } from '#core/network/isIpAddress.ts';
import { contentLines, leaveOut, type Located, type Report, type Section, type Setting } from '../config/source.ts';

// Parsers for the small files and command outputs that describe a host.

const LOCAL_ADDRESS = 'A loopback, link-local or multicast address identifies no host.';

/** Each name in hosts(5), with its address as the value. */
export function parseHosts(section: Section, report: Report): readonly Setting[] {
  return contentLines(section).flatMap(({ text, at }) => {
    const [value = '', ...names] = (text.split('#', 1)[0] ?? '').trim().split(/\s+/);
    if (isLocalAddress(value)) leaveOut(report, { at }, LOCAL_ADDRESS, 'detail');
    return isIpAddress(value) && !isLocalAddress(value) ? names.map((name) => ({ name, value, at })) : [];
  });
}

export interface InterfaceAddress extends Located {
  readonly ip: string;
  readonly prefix: number | undefined;
  readonly interfaceName: string | undefined;
}

/** Reads the output of `ip address`, with or without `-o`, or a list of addresses as in a bundle. */
export function parseAddresses(section: Section, report: Report): readonly InterfaceAddress[] {
  let interfaceName: string | undefined;
  return contentLines(section).flatMap(({ text: line, at, markUsed }) => {
    const text = line.slice(0, 400);
    interfaceName = /^\d+:\s+([^\s:@]+)/.exec(text)?.[1] ?? interfaceName;
    const [, ip = text, prefix] = /\binet6?\s+([\da-f.:]+)(?:\/(\d+))?/.exec(text) ?? [];
    if (/^\d+:\s/.test(text)) markUsed();
    if (isLocalAddress(ip)) leaveOut(report, { at }, LOCAL_ADDRESS, 'detail');
    if (!isIpAddress(ip) || isLocalAddress(ip)) return [];
    return [{ ip, prefix: prefix === undefined ? undefined : Number(prefix), interfaceName, at }];
  });
}

/** Returns a parser for the `NAME=value` lines of os-release(5), the settings of SBD or initiatorname.iscsi. It keeps the given names. */
export function assignmentParser(
  ...names: readonly string[]
): (section: Section, report: Report) => readonly Setting[] {
  return (section, report) =>
    contentLines(section).flatMap(({ text, at }) => {
      const [, name, value = ''] = /^(?:export\s+)?(\w+)=["']?([^"']*)/.exec(text) ?? [];
      if (name !== undefined && names.includes(name)) return [{ name, value, at }];
      if (name !== undefined) leaveOut(report, { at }, 'A design has no field for this setting.', 'detail');
      return [];
    });
}

/** True for a loopback, link-local or multicast address, which identifies no host. */
function isLocalAddress(ip: string): boolean {
  return /^(?:127\.|0\.0\.0\.0$|::1$|fe[08]0:|ff0\d:)/i.test(ip);
}
