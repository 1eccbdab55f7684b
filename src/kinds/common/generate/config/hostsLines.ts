import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import { isUnclaimed } from '#core/claims/allocate.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { SERVER_NAME } from '../../model/claims.ts';
import { Address, Network, Server } from '../../model/elements/index.ts';
import { canonicalAddress } from './canonicalAddress.ts';

/** The order of lines in etc/hosts: loopback, servers, then other names. */
export const HOSTS_ORDER = { loopback: 0, servers: 10, others: 20 } as const;

/** The loopback lines that every hosts(5) file starts with. */
export const LOOPBACK_LINES: readonly ConfigLine[] = linesOf(
  '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback',
);

/**
 * One hosts(5) line per server address. The canonical address gets the hostname, the others `<host>-<network>`, numbered if that is taken.
 * @throws ConfigProblem for an invalid hostname or address.
 */
export function hostsLines(index: DesignIndex): readonly ConfigLine[] {
  const aliases = new Set<string>();
  const isFree = (name: string): boolean => !aliases.has(name.toLowerCase()) && isUnclaimed(index, SERVER_NAME, name);
  const aliasOf = ({ hostName }: Server, { networkId }: Address): string => {
    const network = index.find(Network, networkId)?.name ?? '';
    const wanted = withSuffix(hostName, network);
    const suffix = isHostName(wanted) && isUnclaimed(index, SERVER_NAME, wanted) ? network : networkId;
    const stem = withSuffix(hostName, suffix);
    let alias = stem;
    for (let count = 2; !isFree(alias); count += 1) alias = withSuffix(stem, `${count}`);
    aliases.add(alias.toLowerCase());
    return alias;
  };
  return index.all(Server).flatMap((server) => {
    requireGrammar(server.hostName, isHostName, { elementId: server.id, field: 'hostName' });
    const canonical = canonicalAddress(index, server.id);
    return index.by(Address, 'serverId', server.id).map((address) => {
      requireGrammar(address.ip, isIpAddress, { elementId: address.id, field: 'ip' });
      const name = address === canonical ? server.hostName : aliasOf(server, address);
      return { text: `${address.ip} ${name}`, elementIds: [server.id, address.id] };
    });
  });
}

/** Appends a suffix to the first label of a hostname, so that the name stays in the host's domain: alice-ring.example.org. */
function withSuffix(hostName: string, suffix: string): string {
  return hostName.replace(/^[^.]*/, (label) => `${label}-${suffix}`);
}
