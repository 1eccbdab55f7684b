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
 * One hosts(5) line per server address. The canonical address gets the hostname, the others `<host>-<network>`.
 * @throws ConfigProblem for an invalid hostname or address.
 */
export function hostsLines(index: DesignIndex): readonly ConfigLine[] {
  return index.all(Server).flatMap((server) => {
    requireGrammar(server.hostName, isHostName, { elementId: server.id, field: 'hostName' });
    const canonical = canonicalAddress(index, server.id);
    return index.by(Address, 'serverId', server.id).map((address) => addressLine(server, address, canonical, index));
  });
}

function addressLine(server: Server, address: Address, canonical: Address | undefined, index: DesignIndex): ConfigLine {
  requireGrammar(address.ip, isIpAddress, { elementId: address.id, field: 'ip' });
  const elementIds = [server.id, address.id];
  if (address === canonical) return { text: `${address.ip} ${server.hostName}`, elementIds };
  const network = index.find(Network, address.networkId)?.name ?? '';
  const name = withSuffix(server.hostName, network);
  return {
    text: `${address.ip} ${isHostName(name) && isUnclaimed(index, SERVER_NAME, name) ? name : withSuffix(server.hostName, address.networkId)}`,
    elementIds,
  };
}

/** Appends a suffix to the first label of a hostname, so that the name stays in the host's domain: alice-ring.example.org. */
function withSuffix(hostName: string, suffix: string): string {
  return hostName.replace(/^[^.]*/, (label) => `${label}-${suffix}`);
}
