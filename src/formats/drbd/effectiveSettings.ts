import type { Setting } from '../config/source.ts';
import type { DrbdOption } from './options.ts';
import type { DrbdAddress, DrbdConnection, DrbdEndpoint, DrbdHost, DrbdResource } from './parseDrbd.ts';

// What drbdadm 9.22 passes to the kernel, wherever the file has it (drbdadm_postparse.c).

/** The connection between two hosts, whether a section declares it or not. */
export interface Link {
  readonly hosts: readonly [DrbdHost, DrbdHost];
  readonly connection: DrbdConnection | undefined;
  readonly paths: readonly (readonly LinkEnd[])[];
}

export interface LinkEnd {
  readonly host: DrbdHost;
  readonly address: DrbdAddress | undefined;
  readonly proxy: DrbdAddress | undefined;
}

const MAX_PATHS = 8;

export function linksOf({ hosts, connections }: DrbdResource): readonly Link[] {
  const byName = new Map(hosts.flatMap((host) => [...host.aliases, host.name].map((name) => [name, host])));
  const hostOf = ({ host, address, isLocal }: DrbdEndpoint): DrbdHost | undefined => {
    if (isLocal) return hosts[0];
    const alike = hosts.filter((one) => address && one.address?.ip === address.ip);
    const named = host === undefined ? undefined : byName.get(host);
    return named ?? alike.find((one) => one.address?.port === address?.port) ?? alike[0];
  };
  const ownEnd = (host: DrbdHost): LinkEnd => ({ host, address: host.address, proxy: host.proxy });
  const endOf = (end: DrbdEndpoint): LinkEnd[] => {
    const host = hostOf(end);
    const own = host?.address && (end.port ? { ...host.address, port: end.port, at: end.at } : host.address);
    return host ? [{ host, address: end.address ?? own, proxy: end.proxy }] : [];
  };
  const links = new Map<string, Link>();
  // Only a pair needs no connection section.
  for (const connection of connections.length === 0 && hosts.length === 2 ? [undefined] : connections) {
    const paths = connection?.paths.slice(0, MAX_PATHS).map((path) => path.flatMap(endOf)) ?? [hosts.map(ownEnd)];
    const peerId = connection?.peerNodeId;
    const joined = new Set(paths.flat().map(({ host }) => host));
    const members = [...hosts.entries()].filter(
      ([at, host]) => joined.has(host) || (peerId !== undefined && (at === 0 || host.nodeId?.value === peerId)),
    );
    for (const [first, a] of members)
      for (const [second, b] of members) {
        if (first >= second || links.has(`${first} ${second}`)) continue;
        const own = paths.map((path) => path.filter(({ host }) => host === a || host === b));
        links.set(`${first} ${second}`, { hosts: [a, b], connection, paths: own });
      }
  }
  return [...links.values()];
}

type Level = 'resource' | 'host' | 'volume' | 'connection' | 'peer-device';

/** One of the objects that have options of their own in the kernel. */
export interface Scope {
  readonly level: Level;
  /** The host, and its peer in a connection or a peer device. */
  readonly hosts: readonly DrbdHost[];
  readonly volume?: number;
  readonly connection?: DrbdConnection | undefined;
  /** The options in effect, by name. Any other has its default. */
  readonly options: ReadonlyMap<string, DrbdOption>;
}

function levelOf({ section, name }: DrbdOption): Level {
  if (section === 'net' || name === 'fencing') return 'connection';
  if (section === 'disk') return /^(?:c-|resync-rate$|bitmap$)/.test(name) ? 'peer-device' : 'volume';
  return section === 'options' ? 'host' : 'resource';
}

export function isDiskless({ volumes }: DrbdHost): boolean {
  return volumes.length > 0 && volumes.every(({ disk }) => disk?.value === 'none');
}

/** The scopes of a resource whose `options` include the common section. The layers of each are listed with the strongest last. */
export function scopesOf(resource: DrbdResource, isDrbd9: boolean): readonly Scope[] {
  const scope = (place: Omit<Scope, 'options'>, ...layers: (readonly DrbdOption[] | undefined)[]): Scope => {
    const options = layers.flatMap((layer = []) => layer.filter((option) => levelOf(option) === place.level));
    return { ...place, options: new Map(options.map((option) => [option.name, option])) };
  };
  const own = (host: DrbdHost, volume: number): readonly DrbdOption[] | undefined =>
    host.volumes.find(({ number }) => number === volume)?.options;
  // If the resource and its volume section disagree, DRBD 8.4 takes the resource's value, and DRBD 9 refuses the file.
  const inherited = (volume: number): readonly DrbdOption[] => [
    ...(resource.volumeOptions.get(volume) ?? []),
    ...resource.options,
  ];
  const [known, links] = [resource.hosts.filter(({ isRemote }) => !isRemote), linksOf(resource)];
  const peerDevices = links.flatMap(({ hosts: [a, b], connection }) =>
    [[a, b] as const, [b, a] as const].flatMap(([host, peer]) =>
      (host.isRemote ? [] : host.volumes).map(({ number }) =>
        scope(
          { level: 'peer-device', hosts: [host, peer], volume: number },
          inherited(number),
          isDrbd9 ? own(peer, number) : [],
          own(host, number),
          connection?.options,
          connection?.volumeOptions.get(number),
        ),
      ),
    ),
  );
  return [
    scope({ level: 'resource', hosts: [] }, resource.options),
    ...known.flatMap((host) => [
      scope({ level: 'host', hosts: [host] }, resource.options, host.options),
      ...host.volumes.flatMap(({ number, disk, options }) =>
        disk?.value === 'none'
          ? []
          : scope({ level: 'volume', hosts: [host], volume: number }, inherited(number), options),
      ),
    ]),
    ...links.map(({ hosts, connection }) =>
      scope({ level: 'connection', hosts, connection }, resource.options, connection?.options),
    ),
    ...peerDevices,
  ];
}

/** The options of a resource in all its sections. */
export function allOptionsOf({ options, volumeOptions, hosts, connections }: DrbdResource): readonly DrbdOption[] {
  return [
    ...options,
    ...[...volumeOptions.values()].flat(),
    ...hosts.flatMap((host) => [...host.options, ...host.volumes.flatMap((volume) => volume.options ?? [])]),
    ...connections.flatMap((one) => [...one.options, ...[...one.volumeOptions.values()].flat()]),
  ];
}

export function minorOf({ device }: DrbdHost['volumes'][number]): number | undefined {
  const [, digits] = /^\/dev\/drbd(\d+)$/.exec(device?.path ?? '') ?? [];
  return device?.minor ?? (digits === undefined ? undefined : Number(digits));
}

/** The options, addresses and minor numbers of one scope. */
export interface Place {
  /** Such as "between alice and bob". It does not depend on the order of the sections. */
  readonly label: string;
  readonly level: Level | 'path';
  readonly hosts: readonly DrbdHost[];
  readonly settings: ReadonlyMap<string, Setting>;
}

export function placesOf(
  resource: DrbdResource,
  isDrbd9: boolean,
  nameOf: (host: DrbdHost) => string,
): readonly Place[] {
  const labelOf = ({ level, hosts, volume }: Omit<Scope, 'options'>): string => {
    const names = hosts.map(nameOf);
    return {
      resource: '',
      host: `on ${names[0]}`,
      volume: `for volume ${volume} on ${names[0]}`,
      connection: `between ${names.toSorted().join(' and ')}`,
      'peer-device': `for volume ${volume} from ${names[0]} to ${names[1]}`,
    }[level];
  };
  const options = scopesOf(resource, isDrbd9).map((scope): Place => {
    const volume = scope.level === 'volume' && scope.hosts[0]?.volumes.find(({ number }) => number === scope.volume);
    const minor = volume ? minorOf(volume) : undefined;
    const settings = new Map<string, Setting>(scope.options);
    if (volume && minor !== undefined)
      settings.set('minor', { name: 'minor', value: String(minor), at: (volume.device ?? volume).at });
    return { label: labelOf(scope), level: scope.level, hosts: scope.hosts, settings };
  });
  const paths = linksOf(resource).flatMap(({ hosts, paths: all }) =>
    all.flatMap((path, index) =>
      path.map(({ host, address, proxy }): Place => {
        const peer = nameOf(hosts[0] === host ? hosts[1] : hosts[0]);
        const settings = Object.entries({ address, proxy }).flatMap(([name, one]): [string, Setting][] =>
          one ? [[name, { name, value: addressText(one), at: one.at }]] : [],
        );
        const label = `on ${nameOf(host)} for ${index === 0 ? '' : `path ${index + 1} to `}${peer}`;
        return { label, level: 'path', hosts, settings: new Map(settings) };
      }),
    ),
  );
  return [...options, ...paths];
}

function addressText({ family, ip, port }: DrbdAddress): string {
  return `${family ? `${family} ` : ''}${ip.includes(':') ? `[${ip.toLowerCase()}]` : ip}:${port}`;
}
