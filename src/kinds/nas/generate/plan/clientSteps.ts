import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { isA } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { shellCommand } from '#formats/shell.ts';
import {
  Address,
  candidateServersOf,
  externalClientSteps,
  includesClient,
  isFirewallSource,
  isOtherVolume,
  Mount,
  type ExternalAccess,
} from '#kinds/common/index.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { otherClientsOf } from '../../model/clientsOf.ts';
import { Export, NfsServer } from '../../model/elements.ts';
import { floatingAddressOf, ipOf, networkIdOf, nfsHostOf } from '../../model/nfsHosts.ts';

/** The steps for the clients of each export that are not in the design. */
export function clientSteps(context: ChangeContext): readonly ChangeStep[] {
  const { before, after } = context;
  return before.index.all(Export).flatMap(({ id }) => {
    const old = accessTo(id, before);
    if (!old || old.clients.length === 0) return [];
    return externalClientSteps(old, accessTo(id, after), {
      isMoved: isOtherVolume(id, id, context),
      unmountedTest: (clients) => disconnectedTest(id, clients, context),
    });
  });
}

function accessTo(exportId: string, { index }: ChangeSide): ExternalAccess | undefined {
  const served = index.find(Export, exportId);
  const host = served && nfsHostOf(served, index);
  if (!served || !host) return undefined;
  const server = isA(NfsServer, host) ? host : undefined;
  const [ip, mount] = [ipOf(host, index), index.find(Mount, server?.mountId)];
  const address = server && floatingAddressOf(server, index);
  return {
    name: served.path,
    clients: otherClientsOf(served, index),
    types: 'nfs,nfs4',
    sources: [bracketed(ip), host.hostName].filter(Boolean).map((name) => `${name}:${served.path}`),
    fixed: {
      address: ip,
      path: served.path,
      fsid: String(served.fsid),
      'security flavor': served.security ?? 'sys',
      'NFS server': server?.implementation ?? 'filer',
    },
    hostIds: mount ? candidateServersOf(mount) : [host.id],
    providerIds: [served.id, host.id, ...(address ? [address.id] : [])],
  };
}

/**
 * Tests that only the servers of the design, and the clients of unaffected exports, are still connected. A client has one connection
 * for all its mounts from an address, so there is no test if one of those that unmount can keep another export.
 */
function disconnectedTest(exportId: string, clients: readonly string[], context: ChangeContext): string | undefined {
  const { before, after } = context;
  const { index } = before;
  const server = index.find(NfsServer, index.find(Export, exportId)?.filerId);
  const ip = server ? ipOf(server, index) : '';
  if (!server || ip === '') return undefined;
  const exports = index.by(Export, 'filerId', server.id);
  const keeping = exports.flatMap(({ id }) => {
    const [old, now] = [accessTo(id, before), accessTo(id, after)];
    const isSame = JSON.stringify(old?.fixed) === JSON.stringify(now?.fixed) && !isOtherVolume(id, id, context);
    return isSame ? (now?.clients ?? []) : [];
  });
  const hides = (entry: string): boolean =>
    !isFirewallSource(entry) || clients.some((client) => includesClient(entry, client));
  if (keeping.some(hides)) return undefined;
  const own = exports
    .flatMap(({ clientIds }) => clientIds.flatMap((id) => index.by(Address, 'serverId', id)))
    .filter((one) => one.networkId === networkIdOf(server, index) && !unknownFields(one, index.design).includes('ip'));
  const others = [...new Set([...own.map((one) => one.ip), ...keeping])];
  const filter = others.flatMap((one) => ['and', 'not', 'dst', bracketed(one)]);
  return `! ${shellCommand('ss', '-Htn', 'state', 'established', 'src', `${bracketed(ip)}:2049`, ...filter)} | grep .`;
}

function bracketed(ip: string): string {
  return ip.includes(':') ? `[${ip}]` : ip;
}
