import { execFileSync } from 'node:child_process';
import { once } from '#core/lazy.ts';
import { ENVIRONMENT } from './hasTools.ts';
import { execute, linesIn, type Outcome } from './offline/execute.ts';

// What drbdadm would ask of the kernel. Nothing here uses the code of the import.

export const VERSIONS = { '9': '9.1.13', '8.4': '8.4.11' } as const;
export type Version = keyof typeof VERSIONS;

/** A host by its name, or a floating one by its address. */
export interface DrbdNode {
  readonly name?: string | undefined;
  readonly ip?: string | undefined;
}

export function drbdadm(file: string, version: Version, { name, ip }: DrbdNode, ...args: string[]): Promise<Outcome> {
  const env = { DRBD_DRIVER_VERSION_OVERRIDE: VERSIONS[version], __DRBD_NODE__: name ?? 'floating' };
  const all = ['--config-file', file, '--dry-run', ...args];
  if (ip === undefined) return execute('drbdadm', all, { env });
  const script = 'ip link set lo up && ip addr flush dev lo && ip addr add "$0" dev lo && exec drbdadm "$@"';
  return execute('unshare', ['-n', 'sh', '-c', script, ip, ...all], { env });
}

/** `drbdsetup xml-help` omits the defaults of these (drbd.conf(5)). */
const NAMED_DEFAULTS: Readonly<Record<string, string>> = {
  protocol: 'C',
  fencing: 'dont-care',
  'after-sb-0pri': 'disconnect',
  'after-sb-1pri': 'disconnect',
  'after-sb-2pri': 'disconnect',
  'rr-conflict': 'disconnect',
  'on-congestion': 'block',
  'on-io-error': 'detach',
  'on-no-data-accessible': 'io-error',
  'on-no-quorum': 'suspend-io',
};

/** The default and the unit of each option, from drbdsetup. */
export const optionHelp = once(() => {
  const xml = ['new-resource', 'attach', 'new-peer', 'peer-device-options']
    .map((command) => execFileSync('drbdsetup', ['xml-help', command], { env: ENVIRONMENT, stdio: 'pipe' }))
    .join('');
  return new Map(
    [...xml.matchAll(/<option name="([^"]+)"([^]*?)<\/option>/g)].map(([, name, body]) => [
      name!,
      {
        standard: /<default>(.*?)</.exec(body!)?.[1] ?? NAMED_DEFAULTS[name!],
        unit: /<unit_prefix>(.)</.exec(body!)?.[1],
      },
    ]),
  );
});

function amountOf(name: string, value: string | undefined): string | undefined {
  const [, digits, suffix] = /^(\d+)([kmgs])?$/i.exec(value ?? '') ?? [];
  const unit = (suffix ?? optionHelp().get(name)?.unit ?? '1').toLowerCase();
  return digits === undefined ? value : String(Number(digits) * (unit === 's' ? 512 : 1024 ** '1kmg'.indexOf(unit)));
}

/** The addresses and the options that differ from their defaults, by object and name. Undefined if the host does not have the resource. */
export async function callsOf(
  file: string,
  version: Version,
  node: DrbdNode,
  resource: string,
  isStacked = false,
): Promise<ReadonlyMap<string, string> | undefined> {
  const { code, stdout } = await drbdadm(file, version, node, ...(isStacked ? ['--stacked'] : []), 'up', resource);
  const calls = linesIn(stdout)
    .filter((line) => line.startsWith('drbdsetup'))
    .map((line) => line.trim().split(' ').slice(1));
  if (code !== 0 || calls.length === 0) return undefined;
  const named = (command: string): string[][] => calls.filter(([first]) => first === command);
  const volumes = new Map(named('new-minor').map(([, , minor, volume]) => [minor, volume]));
  const facts = new Map<string, string>();
  for (const call of calls) {
    const [command, first, second, third, fourth] = call;
    // DRBD 9 invents the node ids of a pair that has none.
    const peer = named('new-peer').length > 1 ? `peer ${second}` : 'peer';
    const object =
      {
        attach: `volume ${volumes.get(first)}`,
        'new-peer': peer,
        connect: peer,
        'peer-device-options': `${peer} volume ${third}`,
      }[command!] ?? 'resource';
    if (command === 'new-minor') facts.set(`volume ${third}: minor`, second!);
    const ends = command === 'new-path' ? [third, fourth] : command === 'connect' && third ? [second, third] : [];
    const path = named('new-path').filter(
      (one) => one[2] === second && calls.indexOf(one) < calls.indexOf(call),
    ).length;
    for (const [side, end] of ends.filter((one) => one !== 'N/A').entries())
      facts.set(`${peer} path ${path} end ${side}: address`, end!.replace(/^ipv[46]:/, ''));
    for (const [, name, value = 'yes'] of call.map((word) => /^--([a-z][\w-]*)(?:=(.*))?$/.exec(word) ?? [])) {
      if (name === undefined) continue;
      const amount =
        name === 'shared-secret' ? 'set' : amountOf(name, name === 'protocol' ? value.toUpperCase() : value);
      if (amount !== amountOf(name, optionHelp().get(name)?.standard)) facts.set(`${object}: ${name}`, amount!);
    }
  }
  return facts;
}
