import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { quoteShell } from '#formats/shell.ts';
import { Address, Server } from '../../../model/elements/index.ts';
import { canonicalAddress } from '../../config/canonicalAddress.ts';

/** Checks that each host has its addresses and that every hostname resolves to the same address on all hosts. */
export function nameSteps(index: DesignIndex): readonly RunbookStep[] {
  const servers = index.all(Server);
  const named = servers.flatMap((server) => {
    const address = canonicalAddress(index, server.id);
    return address && isIpAddress(address.ip) ? [{ server, address }] : [];
  });
  if (servers.length === 0) return [];
  const hostIds = servers.map(({ id }) => id);
  const tests = named.map(({ server, address }) => `resolves_to ${quoteShell(server.hostName)} ${address.ip}`);
  return [
    ...servers.flatMap((server) => addressStep(server, index)),
    ...loopbackSteps(named.map(({ server }) => server.id)),
    ...(tests.length === 0
      ? []
      : [
          {
            phase: 'files' as const,
            stage: 'hostnames' as const,
            title: 'Check that all hostnames resolve to the addresses in the design',
            hostIds,
            run: 'getent hosts "$HOST"',
            check: tests.join(' &&\n'),
            elementIds: named.flatMap(({ server, address }) => [server.id, address.id]),
          },
        ]),
  ];
}

/**
 * Removes the hostname from loopback entries in hosts(5). Debian's installer maps the FQDN and the hostname to
 * 127.0.1.1, so the host would advertise an unusable address.
 */
function loopbackSteps(hostIds: readonly string[]): readonly RunbookStep[] {
  if (hostIds.length === 0) return [];
  return [
    {
      phase: 'files',
      stage: 'loopback-hostname',
      title: 'Remove the hostname from the loopback entries in /etc/hosts',
      hostIds,
      done: '! has_loopback_hostname',
      run: 'remove_loopback_hostname "$BUNDLE/hosts/$HOST/etc/hosts"',
      elementIds: [],
    },
  ];
}

function addressStep(server: Server, index: DesignIndex): RunbookStep[] {
  const addresses = index.by(Address, 'serverId', server.id).filter(({ ip }) => isIpAddress(ip));
  if (addresses.length === 0) return [];
  return [
    {
      phase: 'preflight',
      stage: 'addresses',
      title: `Check the IP addresses of ${server.hostName}`,
      requires:
        'Configure the IP addresses in the design. The bundle lists them in the file "addresses" in the folder of each host.',
      hostIds: [server.id],
      run: `need_addresses ${addresses.map(({ ip }) => quoteShell(ip)).join(' ')}`,
      elementIds: [server.id, ...addresses.map(({ id }) => id)],
    },
  ];
}
