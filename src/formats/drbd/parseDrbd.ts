import {
  ConfigError,
  leaveOut,
  quoted,
  type Located,
  type Report,
  type Section,
  type Setting,
} from '../config/source.ts';
import { readOptions, type DrbdOption } from './options.ts';
import { parseStatements, requireValues, unexpectedStatement, type Statement } from './statements.ts';

export interface DrbdAddress extends Located {
  readonly ip: string;
  readonly port: number;
  /** An address family other than IPv4 and IPv6. */
  readonly family?: string;
}

/** A volume of one host, with what it inherits from the resource. */
export interface DrbdVolume extends Located {
  readonly number: number;
  readonly device?: Located & { readonly path: string | undefined; readonly minor: number | undefined };
  readonly disk?: Setting;
  readonly metaDisk?: Setting;
  /** The disk options in the host section. */
  readonly options?: readonly DrbdOption[];
}

/** An `on`, `floating` or `stacked-on-top-of` section. */
export interface DrbdHost extends Located {
  /** The hostname. Undefined for a floating peer, and for `_this_host` in the output of drbdsetup. */
  readonly name: string | undefined;
  /** The option that names a peer in the output of drbdsetup. */
  readonly nameSetting?: Setting | undefined;
  /** The other hosts that share the section. */
  readonly aliases: readonly string[];
  readonly lowerResource: string | undefined;
  readonly nodeId: Setting | undefined;
  readonly address: DrbdAddress | undefined;
  readonly volumes: readonly DrbdVolume[];
  readonly options: readonly DrbdOption[];
  /** The inside address of its DRBD Proxy. */
  readonly proxy?: DrbdAddress | undefined;
  /** True for a peer in the output of drbdsetup, which does not show its disks. */
  readonly isRemote?: boolean;
}

/** One end of a path. Without its own address, it uses the address of the host section. */
export interface DrbdEndpoint extends Located {
  readonly host: string | undefined;
  /** True for the end on `_this_host`. */
  readonly isLocal?: boolean;
  readonly address: DrbdAddress | undefined;
  /** Replaces the port of the host section. */
  readonly port?: number;
  readonly proxy?: DrbdAddress | undefined;
}

/** The options of a `volume` section outside the host sections. */
export type VolumeOptions = ReadonlyMap<number, readonly DrbdOption[]>;

/** A `connection` or a `connection-mesh`. */
export interface DrbdConnection extends Located {
  readonly paths: readonly (readonly DrbdEndpoint[])[];
  readonly options: readonly DrbdOption[];
  readonly volumeOptions: VolumeOptions;
  /** In the output of drbdsetup, which may show no path. */
  readonly peerNodeId?: string | undefined;
}

export interface DrbdResource extends Located {
  readonly name: string;
  readonly options: readonly DrbdOption[];
  readonly volumeOptions: VolumeOptions;
  /** The file whose `common` section applies instead of the usual one. */
  readonly template: Setting | undefined;
  readonly hosts: readonly DrbdHost[];
  readonly connections: readonly DrbdConnection[];
  /** True for the output of `drbdsetup show`. The first host is the one that printed it, and only its connections are known. */
  readonly isRunning: boolean;
}

export interface DrbdFile {
  readonly common: readonly DrbdOption[];
  readonly resources: readonly DrbdResource[];
  readonly includes: readonly Setting[];
}

/**
 * Reads the configuration of DRBD 8.3, 8.4 and 9 (drbd.conf(5)).
 *
 * @throws ConfigError
 */
export function parseDrbd(section: Section, report: Report): DrbdFile {
  const statements = parseStatements(section);
  const named = (keyword: string): Statement[] => statements.filter((statement) => statement.keyword === keyword);
  for (const statement of statements) {
    const { keyword, block, values } = statement;
    if (keyword === 'include') requireValues(statement, 1);
    else if (!block || !['global', 'common', 'resource'].includes(keyword))
      throw unexpectedStatement(statement, 'at the top level');
    else if (values.length !== Number(keyword === 'resource'))
      throw unexpectedStatement(statement, 'with this number of names');
  }
  for (const { at, keyword } of named('global').flatMap(({ block = [] }) => block)) {
    if (keyword !== 'usage-count' && keyword !== 'udev-always-use-vnr') {
      leaveOut(report, { at }, `The global option ${quoted(keyword)} was not imported.`);
    } else leaveOut(report, { at }, 'This global option does not affect a design.', 'detail');
  }
  return {
    common: named('common').flatMap(({ block = [] }) =>
      block.flatMap((statement) => readOptions(statement, report) ?? refuse(statement, 'in the common section')),
    ),
    resources: named('resource').map((statement) => readResource(statement, report)),
    includes: named('include').map(({ values, at }) => ({ name: 'include', value: values[0] ?? '', at })),
  };
}

function refuse(statement: Statement, place: string): never {
  throw unexpectedStatement(statement, place);
}

const HOST_SECTIONS = new Set(['on', 'floating', 'stacked-on-top-of', '_this_host', '_remote_host']);

function readResource({ values: [name = ''], block = [], at }: Statement, report: Report): DrbdResource {
  const options: (readonly DrbdOption[])[] = [];
  const [hosts, connections, rest]: [Statement[], DrbdConnection[], Statement[]] = [[], [], []];
  const peers: Statement[] = [];
  let template: Setting | undefined;
  for (const statement of block) {
    const found = readOptions(statement, report);
    if (found) options.push(found);
    else if (isPeerSection(statement)) peers.push(statement);
    else if (HOST_SECTIONS.has(statement.keyword)) hosts.push(statement);
    else if (/^connection(?:-mesh)?$/.test(statement.keyword)) connections.push(readConnection(statement, report));
    else if (statement.keyword === 'template-file') template = readSetting(statement);
    else rest.push(statement);
  }
  const inherited = readVolumes(rest, 'in a resource section', report);
  const tooMany = (): ConfigError => new ConfigError(at, `The resource ${quoted(name)} has too many hosts or volumes.`);
  if (hosts.length + peers.length > MAX_HOSTS || hosts.length * inherited.size > MAX_HOST_VOLUMES) throw tooMany();
  const resource = {
    name,
    at,
    options: options.flat(),
    volumeOptions: new Map([...inherited].map(([number, volume]) => [number, volume.options ?? []])),
    template,
    connections,
    hosts: hosts.map((host) => readHost(host, inherited, report)),
    isRunning: false,
  };
  const local = resource.hosts[hosts.findIndex(({ keyword }) => keyword === '_this_host')];
  if (!local) return resource;
  if ((hosts.length + peers.length) * local.volumes.length > MAX_HOST_VOLUMES) throw tooMany();
  return withPeers(resource, local, peers, report);
}

function isPeerSection({ keyword, block = [] }: Statement): boolean {
  return keyword === 'connection' && block.some((inner) => inner.keyword === '_peer_node_id');
}

/** Completes the output of `drbdsetup show`. DRBD 9 prints a connection for each peer, and DRBD 8.4 a `_remote_host` section. */
function withPeers(
  resource: DrbdResource,
  local: DrbdHost,
  sections: readonly Statement[],
  report: Report,
): DrbdResource {
  const inner = (statements: readonly Statement[], keyword: string): Statement[] =>
    statements.flatMap(({ block = [] }) => block.filter((one) => one.keyword === keyword));
  const remote = (host: DrbdHost, isDiskless = false): DrbdHost => ({
    ...host,
    isRemote: true,
    volumes: local.volumes.map(({ number, device }) => ({
      number,
      at: host.at,
      ...(device && { device }),
      ...(isDiskless && { disk: { name: 'disk', value: 'none', at: host.at } }),
    })),
  });
  const peers = sections.map((section) => {
    const { options, volumeOptions } = readConnectionOptions(section, report);
    const nameSetting = options.find((option) => option.name === '_name');
    const name = nameSetting?.value;
    const paths = inner([section], 'path').map((path) =>
      ['_this_host', '_remote_host'].flatMap((keyword, side) =>
        inner([path], keyword).map((end) => ({
          host: side === 0 ? undefined : name,
          address: readAddress(end.values, end),
          at: end.at,
          isLocal: side === 0,
        })),
      ),
    );
    for (const status of inner([section], '_cstate'))
      leaveOut(report, status, 'The state of a connection is read only from the status of DRBD.', 'detail');
    const [nodeId] = inner([section], '_peer_node_id').map(readSetting);
    const address = paths[0]?.find(({ isLocal }) => !isLocal)?.address;
    const host = { at: section.at, name, nameSetting, aliases: [], lowerResource: undefined, nodeId, address };
    // DRBD keeps no bitmap for a peer that is diskless by design.
    const isDiskless = [...volumeOptions.values()].flat().some((one) => one.name === 'bitmap' && one.value === 'no');
    const own = options.filter((option) => !option.name.startsWith('_'));
    return {
      connection: { at: section.at, paths, options: own, volumeOptions, peerNodeId: nodeId?.value },
      host: remote({ ...host, volumes: [], options: [] }, isDiskless),
    };
  });
  const address = local.address ?? peers[0]?.connection.paths[0]?.find(({ isLocal }) => isLocal)?.address;
  const others = resource.hosts.filter((host) => host !== local);
  return {
    ...resource,
    isRunning: true,
    hosts: [
      { ...local, address },
      ...others.map((host) => (host.volumes.length === 0 ? remote(host) : host)),
      ...peers.flatMap(({ host }) => (host.name === undefined && !host.address ? [] : host)),
    ],
    connections: [...resource.connections, ...peers.map(({ connection }) => connection)],
  };
}

/** The most hosts that are parsed per resource. It exceeds DRBD's limit of 32 nodes, so that a rule can report a resource with too many. */
export const MAX_HOSTS = 64;
export const MAX_HOST_VOLUMES = 4_096;

function readHost(statement: Statement, inherited: ReadonlyMap<number, DrbdVolume>, report: Report): DrbdHost {
  const { keyword, values, block = [], at } = statement;
  if (!keyword.startsWith('_') && values.length === 0) throw new ConfigError(at, `${quoted(keyword)} requires a name.`);
  let address = keyword === 'floating' ? readAddress(values, statement) : undefined;
  let nodeId: Setting | undefined;
  let proxy: DrbdAddress | undefined;
  const [rest, options]: [Statement[], (readonly DrbdOption[])[]] = [[], []];
  for (const inner of block) {
    if (inner.keyword === 'address') address = readAddress(inner.values, inner);
    else if (inner.keyword === 'node-id') nodeId = readSetting(inner);
    else if (inner.keyword === 'options') options.push(readOptions(inner, report) ?? []);
    else if (inner.keyword === 'proxy') proxy = readProxy(inner, report);
    else if (inner.block && !/^(?:volume|disk)$/.test(inner.keyword))
      leaveOut(report, inner, `A host section has no ${quoted(inner.keyword)} section. It was not imported.`);
    else rest.push(inner);
  }
  const own = readVolumes(rest, 'in a host section', report);
  // Statements outside a volume section describe volume 0.
  const numbers = [...new Set([...inherited.keys(), ...own.keys()])].sort((a, b) => a - b);
  return {
    at,
    name: keyword === 'on' ? values[0] : undefined,
    aliases: keyword === 'on' ? values.slice(1, MAX_HOSTS) : [],
    lowerResource: keyword === 'stacked-on-top-of' ? values[0] : undefined,
    nodeId,
    address,
    proxy,
    options: options.flat(),
    volumes: numbers.map((number) => ({ number, at, ...inherited.get(number), options: [], ...own.get(number) })),
  };
}

/** The inside address in a `proxy` section, to which the host connects instead of its peer. */
function readProxy({ block = [], at }: Statement, report: Report): DrbdAddress | undefined {
  const inside = block.find(({ keyword }) => keyword === 'inside');
  const reason = 'DRBD Proxy is not supported. The hosts were connected directly.';
  report(at, reason);
  for (const other of block) if (other !== inside) leaveOut(report, other, reason, 'detail');
  return inside && readAddress(inside.values, inside);
}

function readVolumes(statements: readonly Statement[], place: string, report: Report): ReadonlyMap<number, DrbdVolume> {
  const volumes = new Map<number, DrbdVolume>();
  const read = (number: number, statement: Statement, where: string): void => {
    if (statement.keyword === 'tiebreaker')
      leaveOut(report, statement, 'The tiebreaker setting of a volume was not imported.');
    else {
      const known = volumes.get(number);
      const options = statement.keyword === 'disk' ? readOptions(statement, report) : undefined;
      const part = options ? { options } : readPart(statement, where);
      volumes.set(number, { number, at: statement.at, ...known, ...part });
    }
  };
  for (const statement of statements) {
    if (statement.keyword !== 'volume' || !statement.block) {
      read(0, statement, place);
      continue;
    }
    const number = readNumber(statement.values.join(' '), statement);
    volumes.set(number, { number, at: statement.at, ...volumes.get(number) });
    for (const inner of statement.block) read(number, inner, 'in a volume section');
  }
  return volumes;
}

function readPart(statement: Statement, place: string): Partial<DrbdVolume> {
  const { keyword, values, at } = statement;
  if (keyword === 'disk') return { disk: readSetting(statement) };
  if (keyword === 'meta-disk' || keyword === 'flexible-meta-disk') {
    const [value, index] = [values[0] ?? '', values.slice(1).join('')];
    if (!/^(?:\[\d+\])?$/.test(index) || value === '') requireValues(statement, 1);
    return { metaDisk: { name: 'meta-disk', value: value + index, at } };
  }
  if (keyword !== 'device') throw unexpectedStatement(statement, place);
  const path = values[0] === 'minor' ? undefined : values[0];
  const hasMinor = values[Number(path !== undefined)] === 'minor';
  requireValues(statement, Number(path !== undefined) + 2 * Number(hasMinor) || 1);
  return { device: { at, path, minor: hasMinor ? readNumber(values.at(-1) ?? '', statement) : undefined } };
}

const CONNECTION_OPTIONS = /^(?:net|disk|volume)$/;

function readConnectionOptions(
  { block = [] }: Statement,
  report: Report,
): Pick<DrbdConnection, 'options' | 'volumeOptions'> {
  const optionsIn = (statements: readonly Statement[] = []): readonly DrbdOption[] =>
    statements.flatMap((one) => (CONNECTION_OPTIONS.test(one.keyword) && readOptions(one, report)) || []);
  const volumes = block.filter(({ keyword }) => keyword === 'volume');
  return {
    options: optionsIn(block),
    volumeOptions: new Map(volumes.map((one) => [readNumber(one.values.join(' '), one), optionsIn(one.block)])),
  };
}

function readConnection(connection: Statement, report: Report): DrbdConnection {
  const { block = [], at } = connection;
  const endpoints = (statements: readonly Statement[]): DrbdEndpoint[] =>
    statements.flatMap((statement): DrbdEndpoint[] => {
      const { keyword, values } = statement;
      if (keyword === 'hosts') return values.map((host) => ({ host, address: undefined, at: statement.at }));
      if (keyword === 'path' || (statements === block && CONNECTION_OPTIONS.test(keyword))) return [];
      if (keyword !== 'host' && keyword !== 'address') {
        leaveOut(report, statement, `${quoted(keyword)} in a connection was not imported.`);
        return [];
      }
      const via = values.indexOf('via');
      const words = [keyword, ...(via < 0 ? values : values.slice(0, via))];
      const from = words.indexOf('address', keyword === 'host' ? 2 : 0);
      const address = from < 0 ? undefined : readAddress(words.slice(from + 1), statement);
      const port = words[2] === 'port' && { port: readNumber(words[3] ?? '', statement) };
      const proxy = via < 0 ? undefined : readProxy(statement, report);
      return [{ host: keyword === 'host' ? values[0] : undefined, address, ...port, proxy, at: statement.at }];
    });
  const paths = [block, ...block.flatMap((inner) => (inner.keyword === 'path' ? [inner.block ?? []] : []))];
  return {
    at,
    paths: paths.map(endpoints).filter((path) => path.length > 0),
    ...readConnectionOptions(connection, report),
  };
}

function readAddress(words: readonly string[], { at }: Statement): DrbdAddress {
  const text = words.slice(/^(?:ipv[46]|sdp|ssocks|sci)$/.test(words[0] ?? '') ? 1 : 0).join('');
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(text) ?? [];
  const ip = bracketed ?? plain;
  if (ip === undefined) {
    throw new ConfigError(at, `Expected an address, a port and a semicolon, but found ${quoted(words.join(' '))}.`);
  }
  const family = /^(?:sdp|ssocks|sci)$/.exec(words[0] ?? '')?.[0];
  return { ip, port: Number(port), ...(family && { family }), at };
}

function readSetting(statement: Statement): Setting {
  requireValues(statement, 1);
  return { name: statement.keyword, value: statement.values[0] ?? '', at: statement.at };
}

function readNumber(text: string, { at, keyword }: Statement): number {
  if (!/^\d{1,9}$/.test(text)) throw new ConfigError(at, `${quoted(keyword)} requires a number, not ${quoted(text)}.`);
  return Number(text);
}
