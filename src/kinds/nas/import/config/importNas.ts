import type { SourceLine } from '#core/model/imported.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { ExportEntry } from '#formats/exports/parseExports.ts';
import { leaveOut, quoted } from '#formats/config/source.ts';
import {
  subnetFormat,
  Address,
  candidateServersOf,
  isBelow,
  Network,
  type FloatingAddress,
  type Mount,
  Server,
} from '#kinds/common/index.ts';
import { Export, Filer, type NfsServer } from '../../index.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { shortName, type HostDocument } from '#import/config/documents.ts';
import { optionValue, type RemoteMount } from '#kinds/common/import/config/remoteMount.ts';
import { parseSubnet } from '#core/network/subnet.ts';

/** The filers, NFS servers and exports of an import. */
export interface NasImport {
  /** Registers an NFS server of a cluster. */
  addServer(
    server: NfsServer,
    place: { readonly mount: Mount; readonly address: FloatingAddress | undefined; readonly at: SourceLine },
  ): void;
  addExport(owner: NfsServer, entry: ExportEntry): void;
  /** Imports the exports(5) files. Call it after the clusters are imported. */
  importFiles(): void;
  /** Returns the NFS export that a mount names, adding it if no file describes it. */
  mount(request: RemoteMount, clients: readonly Server[]): Export;
  /** Whether a document comes from a machine that was imported as a filer. */
  isFiler(document: HostDocument): boolean;
}

/** A filer or an NFS server. */
interface Owner {
  readonly element: Filer | NfsServer;
  readonly network: Network | undefined;
  readonly exports: Map<string, Export>;
}

interface Scope extends ImportContext {
  /** The filers and NFS servers by id, by name and by address. */
  readonly owners: Map<string, Owner>;
  /** The exports that a subnet, a pattern or a netgroup may mount, or whose clients are unknown. */
  readonly open: Set<Export>;
  readonly clients: Map<Export, Set<string>>;
  /** For each export of a cluster, the clients that it keeps as written. */
  readonly specs: Map<Export, string[]>;
  /** For each filer or NFS server, the export that is its NFSv4 root. */
  readonly roots: Map<Owner, Export>;
}

const keyOf = (name: string): string => (isIpAddress(name) ? name : shortName(name));

export function createNasImport(context: ImportContext): NasImport {
  const { draft, documents, hosts } = context;
  const scope: Scope = {
    ...context,
    owners: new Map(),
    open: new Set(),
    clients: new Map(),
    specs: new Map(),
    roots: new Map(),
  };
  const clustered: { readonly owner: Owner; readonly mount: Mount }[] = [];
  const filers = new Set<string>();
  const withResources = new Set<Export>();
  return {
    addServer: (element, { mount, address }) => {
      const network = draft.get(address?.networkId);
      const owner = { element, network: isA(Network, network) ? network : undefined, exports: new Map() };
      for (const key of [element.id, keyOf(element.hostName), address?.ip ?? '']) scope.owners.set(key, owner);
      clustered.push({ owner, mount });
    },
    addExport: ({ id }, entry) => {
      const owner = scope.owners.get(id);
      if (!owner) return;
      const names = entry.clients.map(({ name }) => name);
      const share = importEntry(scope, owner, entry, names.length > 1);
      withResources.add(share);
      if (names.length === 1) return;
      keepClients(scope, share, names.join(' '));
      pinClients(scope, share, entry);
    },
    importFiles: () => {
      for (const document of documents('exports')) {
        const server = hosts.findOf(document);
        for (const entry of document.content) {
          const own =
            server &&
            clustered.find(
              ({ mount }) => candidateServersOf(mount).includes(server.id) && isBelow(entry.path, mount.path),
            );
          if (server && !own) {
            leaveOut(
              draft.report,
              entry,
              `In a design, a server exports only mounts that fail over. The export ${quoted(entry.path)} of ${server.name} was not imported.`,
            );
            continue;
          }
          if (!own) filers.add(document.machine);
          const owner = own?.owner ?? filerOf(scope, document.host, document.machine, document.at);
          const share = importEntry(scope, owner, entry);
          // A bundle does not write the exports file of a cluster node.
          if (isA(Filer, owner.element) || owner.element.implementation !== 'kernel' || withResources.has(share))
            continue;
          draft.pin(share, 'path', 'commit', 'rootSquash', 'fsid', 'security', 'subtreeCheck');
          if (share.externalClients) draft.pin(share, 'externalClients');
          pinClients(scope, share, entry);
        }
      }
    },
    mount: (request, clients) => mountExport(scope, request, clients),
    isFiler: (document) => filers.has(document.machine) && !hosts.findOf(document),
  };
}

/** The host that a client of an export names. Undefined for a subnet, a pattern or a netgroup. */
function hostIn(client: string): string | undefined {
  const host = client.replace(/\/(?:32|128)$|^\[|\]$/g, '');
  return /[*?@/[]/.test(host) ? undefined : host;
}

/** Also without a client, this marks the export as open to more than its servers. */
function keepClients({ draft, specs }: Scope, share: Export, ...clients: readonly string[]): void {
  const all = specs.get(share) ?? [];
  all.push(...clients);
  specs.set(share, all);
  draft.keep(share, all);
}

/** Pins the clients of an entry that is kept as written, with the names and addresses by which it lists them. */
function pinClients({ draft, hosts }: Scope, share: Export, { clients }: ExportEntry): void {
  const names = new Set(clients.flatMap(({ name }) => hostIn(name) ?? []));
  if (names.size === 0) return;
  draft.pin(share, 'clientIds');
  for (const address of draft.all(Address)) if (names.has(address.ip)) draft.pin(address, 'ip');
  for (const name of names) {
    const server = isIpAddress(name) ? undefined : hosts.find(name);
    if (server) draft.pin(server, 'hostName');
  }
}

function filerOf(
  { draft, hosts, networks, owners }: Scope,
  name: string | undefined,
  fallbackKey: string,
  at: SourceLine,
): Owner {
  const ip = name === undefined ? undefined : hosts.addressOf(name);
  const hostName = name === undefined || isIpAddress(name) ? ip && hosts.nameOf(ip) : name;
  const keys = [hostName, ip].flatMap((one) => (one ? [keyOf(one)] : []));
  const known = [...keys, fallbackKey].map((key) => owners.get(key)).find(Boolean);
  if (known) return known;
  const network = networks.link({ name: 'storage', purpose: 'storage', ip, at }, []);
  const fields = { hostName: hostName ?? '', networkId: network.id, ip: ip ?? '', heads: 'single' as const };
  const unknown = ['heads' as const, ...(hostName ? [] : ['hostName' as const]), ...(ip ? [] : ['ip' as const])];
  const owner = {
    element: draft.add(Filer, { name: hostName ?? name ?? 'NFS server', at }, fields, unknown),
    network,
    exports: new Map(),
  };
  for (const key of [...keys, fallbackKey]) owners.set(key, owner);
  return owner;
}

function exportAt({ draft }: Scope, { element, exports }: Owner, path: string, at: SourceLine): Export {
  const normal = path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path;
  const fields = {
    filerId: element.id,
    path: normal,
    clientIds: [],
    commit: 'sync',
    rootSquash: 'root_squash',
    fsid: exports.size + 1,
    version: '4.2',
    recovery: 'hard',
  } as const;
  const found =
    exports.get(normal) ??
    draft.add(Export, { name: normal, at }, { ...fields, clientIds: [] }, [
      'clientIds',
      'commit',
      'rootSquash',
      'fsid',
      'version',
      'recovery',
    ]);
  exports.set(normal, found);
  return found;
}

function allow(
  { networks, clients }: Scope,
  { network }: Owner,
  share: Export,
  end: { server: Server; ip?: string | undefined; at: SourceLine },
): void {
  const ids = clients.get(share) ?? new Set<string>();
  clients.set(share, ids);
  if (!ids.has(end.server.id)) share.clientIds.push(end.server.id);
  ids.add(end.server.id);
  if (network) networks.join(network, [end]);
}

/** The exports(5) options that map to a design field or are the same in every bundle. */
const MODELED = /^(?:rw|a?sync|(?:no_)?root_squash|(?:no_)?subtree_check|sec=.*|fsid=.*)$/;

/** `isKept` is true if the caller keeps the list of clients as written. */
function importEntry(scope: Scope, owner: Owner, { path, clients, at }: ExportEntry, isKept = false): Export {
  const { draft, hosts, open } = scope;
  const share = exportAt(scope, owner, path, at);
  const isFirst = draft.isUnknown(share, 'commit');
  // A design has one set of options per export, so the least safe options of any client are used.
  const options = [...new Set(clients.flatMap((client) => client.options))];
  if (isFirst || options.includes('async'))
    draft.set(share, 'commit', options.includes('async') ? 'async' : 'sync', at);
  if (isFirst || options.includes('no_root_squash'))
    draft.set(share, 'rootSquash', options.includes('no_root_squash') ? 'no_root_squash' : 'root_squash', at);
  if (options.includes('subtree_check')) draft.set(share, 'subtreeCheck', 'subtree_check', at);
  const [fsid, security] = [optionValue(options, 'fsid'), optionValue(options, 'sec')?.split(':', 1)[0]];
  if (fsid !== undefined) draft.set(share, 'fsid', fsid === 'root' ? 0 : Number(fsid), at);
  else if (!isA(Filer, owner.element))
    draft.mistake(
      share,
      'nas/failover-export-without-fsid',
      at,
      `${share.path} fails over between nodes, but has no fsid.`,
    );
  if (fsid === 'root' || fsid === '0') scope.roots.set(owner, share);
  if (security !== undefined && security !== 'sys') draft.set(share, 'security', security, at);
  const others = options.filter((option) => !MODELED.test(option));
  if (others.length > 0) draft.report(at, `The export options ${quoted(others.join(','))} were not imported.`);
  if (isFirst) draft.set(share, 'clientIds', [], at);
  if (isFirst) scope.clients.delete(share);
  for (const { name, options: own } of clients) {
    const host = hostIn(name);
    if (host !== undefined)
      allow(scope, owner, share, { server: hosts.named(host, at), ip: hosts.addressOf(host), at });
    else {
      open.add(share);
      if (!isKept) addOtherClient(scope, owner, share, { name, at });
    }
    if (/^(?:\*|0\.0\.0\.0\/0(?:\.0\.0\.0)?|\[?::\]?\/0)$/.test(name) && own.includes('rw')) {
      draft.mistake(share, 'nas/export-open-to-all', at, `Any host can mount ${share.path} and write to it.`);
    }
  }
  return share;
}

/** Adds a subnet, a pattern or a netgroup. */
function addOtherClient(
  scope: Scope,
  { element }: Owner,
  share: Export,
  { name, at }: { readonly name: string; readonly at: SourceLine },
): void {
  const { draft } = scope;
  const subnet = subnetFormat(name.replace(/^\[(.*:.*)\]/, '$1')).text;
  const isSubnet = parseSubnet(subnet) !== undefined;
  if (isSubnet) draft.set(share, 'externalClients', [...new Set([...(share.externalClients ?? []), subnet])], at);
  if (!isA(Filer, element)) keepClients(scope, share, ...(isSubnet ? [] : [name]));
  else if (!isSubnet) {
    draft.markUnknown(share, 'clientIds');
    draft.report(
      at,
      `The clients of a filer are servers, subnets or hostnames in a design. Instead of ${quoted(name)}, ${share.path} lists the servers that mount it.`,
    );
  }
}

/** A listed client that may be this server, because one of the two has no name and the address of the server is unknown. */
function possibleAlias(
  { draft, clients }: Scope,
  { network }: Owner,
  share: Export,
  server: Server,
): ElementBase | undefined {
  if (clients.get(share)?.has(server.id)) return undefined;
  const alias = share.clientIds
    .map((id) => draft.get(id))
    .find((one) => isA(Server, one) && (one.hostName === '' || server.hostName === ''));
  const isOwn = ({ serverId, networkId, ip }: Address): boolean =>
    serverId === server.id && networkId === network?.id && ip !== '';
  return alias && !draft.all(Address).some(isOwn) ? alias : undefined;
}

function mountExport(scope: Scope, { host, path, options, at }: RemoteMount, clients: readonly Server[]): Export {
  const { draft, open, networks, owners } = scope;
  const owner =
    owners.get(keyOf(host)) ?? unnamedOwnerOf(scope, host, path, at) ?? filerOf(scope, host, keyOf(host), at);
  const share = belowRoot(scope, owner, { host, path, options, at }) ?? exportAt(scope, owner, path, at);
  for (const server of clients) {
    const alias = open.has(share) ? undefined : possibleAlias(scope, owner, share, server);
    if (alias) {
      draft.markUnknown(share, 'clientIds');
      draft.report(
        at,
        `${server.name} could not be matched with the clients of ${share.path}, such as ${alias.name}, and was assumed to be one. Add /etc/hosts.`,
      );
    }
    if (alias || open.has(share) || draft.isUnknown(share, 'commit')) allow(scope, owner, share, { server, at });
    else if (owner.network) networks.join(owner.network, [{ server, at }]);
  }
  if (!draft.isUnknown(share, 'recovery')) return share;
  // These mount options are stored on the export, so the first mount sets them for all mounts.
  draft.set(share, 'recovery', options.findLast((option) => option === 'soft' || option === 'hard') ?? 'hard', at);
  const [version, security] = [optionValue(options, 'nfsvers', 'vers'), optionValue(options, 'sec')];
  const transport = optionValue(options, 'proto') ?? options.find((option) => option === 'tcp' || option === 'udp');
  // A plain version 4 leaves the minor version to negotiation, so it sets no version.
  if (version !== undefined && version !== '4') draft.set(share, 'version', version, at);
  if (security !== undefined && share.security === undefined) draft.set(share, 'security', security, at);
  if (transport !== undefined) draft.set(share, 'transport', transport, at);
  return share;
}

/** Finds the export that an NFSv4 mount names by a path relative to the export with `fsid=0` (exports(5)). */
function belowRoot({ draft, roots }: Scope, owner: Owner, { path, options, at }: RemoteMount): Export | undefined {
  const root = roots.get(owner);
  if (!root || /^[23]/.test(optionValue(options, 'nfsvers', 'vers') ?? '')) return undefined;
  const relative = path.endsWith('/') ? path.slice(0, -1) : path;
  const exact = owner.exports.get(root.path + relative);
  if (exact || owner.exports.has(relative)) return exact;
  draft.report(
    at,
    `${quoted(path)} is a directory in the export ${root.path}. It was imported as a mount of the whole export.`,
  );
  return root;
}

/** Finds a filer or NFS server that has no hostname yet and exports the path that a mount names. */
function unnamedOwnerOf(
  { draft, owners, roots }: Scope,
  host: string,
  path: string,
  at: SourceLine,
): Owner | undefined {
  const owner = isIpAddress(host)
    ? undefined
    : [...new Set(owners.values())].find(
        (one) => one.element.hostName === '' && (one.exports.has(path) || (path === '/' && roots.has(one))),
      );
  if (!owner) return undefined;
  draft.set(owner.element, 'hostName', host, at);
  draft.report(at, `${quoted(host)} was assumed to be the server that exports ${path}.`);
  owners.set(keyOf(host), owner);
  return owner;
}
