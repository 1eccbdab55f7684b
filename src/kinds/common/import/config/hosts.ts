import { groupBy } from '#core/model/groupBy.ts';
import type { SourceLine } from '#core/model/imported.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { canonicalIp } from '#core/network/subnet.ts';
import type { FstabEntry } from '#formats/fstab/parseFstab.ts';
import { Server } from '../../model/elements/index.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import { shortName, type Documents, type HostDocument } from '#import/config/documents.ts';

export interface AdoptedFstab {
  readonly entries: readonly FstabEntry[];
  readonly servers: readonly Server[];
}

/** Maps each machine to a single server, whichever of its names or addresses a file uses. */
export interface Hosts {
  find(nameOrAddress: string): Server | undefined;
  /** Finds the server or adds it. */
  named(nameOrAddress: string, at: SourceLine): Server;
  /** The server that a document comes from, if that server has already been added. */
  findOf(document: HostDocument): Server | undefined;
  /** Like `findOf`, but adds the server if necessary. */
  of(document: HostDocument): Server;
  /**
   * Assigns the only fstab without a host in which `serversFor` recognizes an entry to the first of those servers that has no
   * fstab, and reports the assumption. Returns the entries of the file, and all such servers.
   */
  adoptFstab(serversFor: (entry: FstabEntry) => readonly Server[]): AdoptedFstab | undefined;
  /** Records an additional name or address for the server. */
  claim(nameOrAddress: string, server: Server): void;
  /** Finds or adds a server that is a cluster node. */
  node(nameOrAddress: string, at: SourceLine): Server;
  isClusterNode(server: Server): boolean;
  /** Resolves a name through the imported hosts files. An address is returned unchanged. */
  addressOf(nameOrAddress: string): string | undefined;
  /** The first name of an address in a hosts file. */
  nameOf(address: string): string | undefined;
}

export function createHosts(draft: ConfigDraft, documents: Documents): Hosts {
  const entries = documents('hosts').flatMap(({ content }) => content);
  const byName = groupBy(entries, ({ name }) => name.toLowerCase());
  const byAddress = groupBy(entries, ({ value }) => canonicalIp(value));
  const interfaces = new Map(
    documents('addresses').flatMap((document) => document.content.map(({ ip }) => [canonicalIp(ip), document])),
  );
  const machines = new Map(
    documents('hosts', 'fstab', 'mount').flatMap(({ host }) =>
      host === undefined ? [] : [[host.toLowerCase(), host]],
    ),
  );
  const servers = new Map<string, Server>();
  const nodes = new Set<Server>();
  const byShortName = new Map<string, Server[]>();
  const keyOf = (text: string): string => canonicalIp(text) ?? text.toLowerCase();
  const addressOf: Hosts['addressOf'] = (text) =>
    isIpAddress(text) ? text : byName.get(text.toLowerCase())?.[0].value;

  /** A short name matches a fully qualified name and vice versa, if only one host fits. */
  const findName = (name: string): Server | undefined => {
    const alike = isIpAddress(name) ? [] : (byShortName.get(shortName(name)) ?? []);
    const [only] = alike.length === 1 ? alike : [];
    return (
      servers.get(keyOf(name)) ?? (only && !(name.includes('.') && only.hostName.includes('.')) ? only : undefined)
    );
  };
  /** The name of the machine with this address, from the machine's own address list or from a hosts file. */
  const ownerName = (address: string): string | undefined => {
    const names = (byAddress.get(canonicalIp(address)) ?? []).slice(0, 20).map(({ name }) => name);
    // By convention, "alice-storage" is another address of alice.
    const stems = names.flatMap((name) =>
      machines.has(name.toLowerCase()) ? name : (machines.get(name.replace(/-[a-z]+$/i, '').toLowerCase()) ?? []),
    );
    return interfaces.get(canonicalIp(address))?.host ?? names.find((name) => findName(name)) ?? stems[0] ?? names[0];
  };
  const find: Hosts['find'] = (text) => {
    const address = addressOf(text);
    return (
      findName(text) ??
      (address === undefined ? undefined : (servers.get(keyOf(address)) ?? findName(ownerName(address) ?? address)))
    );
  };
  const addUnnamed = (key: string, name: string, at: SourceLine): Server => {
    const server = draft.add(Server, { name, at }, { hostName: '' }, ['hostName']);
    servers.set(key, server);
    return server;
  };
  const named: Hosts['named'] = (text, at) => {
    const found = find(text);
    if (found) return found;
    const hostName = isIpAddress(text)
      ? ownerName(text)
      : (interfaces.get(canonicalIp(addressOf(text) ?? ''))?.host ?? text);
    if (hostName === undefined) return addUnnamed(keyOf(text), text, at);
    const server = draft.add(Server, { name: hostName, at }, { hostName });
    servers.set(hostName.toLowerCase(), server).set(keyOf(text), server);
    byShortName.set(shortName(hostName), [...(byShortName.get(shortName(hostName)) ?? []).slice(0, 1), server]);
    return server;
  };
  const findOf: Hosts['findOf'] = ({ host, machine }) => (host === undefined ? servers.get(machine) : find(host));
  return {
    find,
    named,
    node: (text, at) => {
      const server = named(text, at);
      nodes.add(server);
      return server;
    },
    isClusterNode: (server) => nodes.has(server),
    findOf,
    of: (document) => {
      const { host, machine, at } = document;
      const found = host === undefined ? findOf(document) : named(host, at);
      if (!found)
        draft.report(
          at,
          'The host of this file is unknown. Put the file below hosts/NAME/, where NAME is the host name.',
        );
      return found ?? addUnnamed(machine, 'Unknown host', at);
    },
    adoptFstab: (serversFor) => {
      const taken = new Set(documents('fstab').map(findOf));
      const free = (entry: FstabEntry): readonly Server[] => serversFor(entry).filter((server) => !taken.has(server));
      const unknown = documents('fstab').filter((one) => one.host === undefined && !findOf(one));
      const [only, other] = [...groupBy(unknown, ({ machine }) => machine)].flatMap(([machine, own]) => {
        const entries = own.flatMap(({ content }) => content);
        const entry = entries.find((one) => free(one).length > 0);
        return entry ? { machine, entries, entry, servers: [...new Set(entries.flatMap(free))] } : [];
      });
      const [first] = only?.servers ?? [];
      if (!only || !first || other) return undefined;
      servers.set(only.machine, first);
      draft.report(
        only.entry.at,
        `The host of this file is unknown. It was assumed to be ${first.name}, which has the storage of ${only.entry.target}. Put the file below hosts/NAME/, where NAME is the host name.`,
      );
      return only;
    },
    claim: (text, server) => void servers.set(keyOf(text), servers.get(keyOf(text)) ?? server),
    addressOf,
    nameOf: (address) => byAddress.get(canonicalIp(address))?.[0].name,
  };
}
