import type { SourceLine } from '#core/model/imported.ts';
import { canonicalIp } from '#core/network/subnet.ts';
import type { DrbdAddress, DrbdHost, DrbdVolume } from '#formats/drbd/parseDrbd.ts';
import { leaveOut, quoted, settingOf } from '#formats/config/source.ts';
import type { Network, Server } from '#kinds/common/index.ts';
import { Replica, Resource, Volume } from '../../index.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { reportConflicts } from '#import/config/reportConflicts.ts';
import { applyOptions, DRBD_DEFAULTS } from './applyOptions.ts';
import { checkConnectionFencing, isDiskless } from './checkConnectionFencing.ts';
import { checkDefinition } from './checkDefinition.ts';
import { settingsToCompare, definitionsOf, type Definition } from './definitions.ts';
import { findUnmatched } from './findUnmatched.ts';
import { generationOf } from './generationOf.ts';
import { setPrimaries, shareVolume, type ImportedResource } from './importedResource.ts';
import { remoteHostsOf, checkRemoteOptions } from './remoteHosts.ts';
import { RemoteCopy } from '#kinds/drbd/model/elements.ts';

/** A host section and its server. */
interface Node {
  readonly host: DrbdHost;
  readonly server: Server;
}

/** Imports the DRBD resources, with their servers, disks and replication networks. */
export function importDrbd(context: ImportContext): ImportedResource[] {
  const imported = new Map<string, ImportedResource>();
  const isStacked = ([{ hosts }]: readonly [Definition, ...Definition[]]): boolean =>
    hosts.some(({ lowerResource }) => lowerResource !== undefined);
  const all = definitionsOf(context).toSorted((a, b) => Number(isStacked(a)) - Number(isStacked(b)));
  const unmatched = findUnmatched(
    context,
    all.map(([first]) => first),
  );
  return all.flatMap((copies) => {
    const [definition] = copies;
    const reason = describeGap(definition, imported) ?? unmatched.get(definition);
    if (reason !== undefined) {
      for (const { at, hosts, connections, options, common } of copies)
        leaveOut(context.draft.report, { at, hosts, connections, own: options.slice(common.length) }, reason);
      return [];
    }
    const result = importResource(context, definition, imported);
    imported.set(definition.name, result);
    checkDefinition(context.draft, result.resource, definition);
    checkConnectionFencing(context.draft, result.resource, {
      ...definition,
      connections: checkRemoteOptions(context.draft, definition),
    });
    reportConflicts(context.draft, result.resource, copies.map(settingsToCompare));
    return [result];
  });
}

function describeGap({ name, hosts }: Definition, earlier: ReadonlyMap<string, ImportedResource>): string | undefined {
  if (hosts.length === 0) return `The resource ${quoted(name)} has no host and was not imported.`;
  const lower = hosts.flatMap(({ lowerResource }) => lowerResource ?? []).find((one) => !earlier.has(one));
  return lower === undefined
    ? undefined
    : `The resource ${quoted(lower)} is not defined in the given files, so ${quoted(name)} on top of it was not imported.`;
}

function importResource(
  context: ImportContext,
  definition: Definition,
  earlier: ReadonlyMap<string, ImportedResource>,
): ImportedResource {
  const { draft } = context;
  const { name, at } = definition;
  const nodes = definition.hosts.map((host) => ({ host, server: serverOf(context, host, definition, earlier) }));
  const fields = { ...DRBD_DEFAULTS, resourceName: name, generation: '8.4' as const, port: 7788, networkIds: [] };
  const resource = draft.add(Resource, { name, at }, fields, ['generation', 'port', 'networkIds']);
  const generation = generationOf(definition);
  if (generation) draft.set(resource, 'generation', generation.value, generation.at);
  applyOptions(draft, resource, definition);
  importPaths(context, resource, definition, nodes);
  const volumes = importVolumes(context, resource, nodes);
  const remote = remoteHostsOf(definition);
  const replicas = nodes.flatMap(({ host, server }, index) => {
    const lower = earlier.get(host.lowerResource ?? '');
    const disks = lower
      ? lower.volumes.flatMap(({ id, number }) =>
          [volumes.get(number) ?? []].flat().map((volume) => ({ volumeId: volume.id, backingId: id })),
        )
      : host.volumes.flatMap((one) => {
          const volumeId = volumes.get(one.number)?.id ?? '';
          if (host.isRemote && !one.disk)
            return [{ volumeId, backingId: context.devices.disk(server, undefined, one.at).id }];
          return diskEntry(context, server, one, volumeId);
        });
    if (remote.includes(host)) {
      const copy = draft.add(
        RemoteCopy,
        { name: `${name} on ${server.name}`, at: host.at },
        { resourceId: resource.id, serverId: server.id, nodeId: Math.min(index, 31), disks },
        ['nodeId'],
      );
      if (host.nodeId) draft.take(copy, 'nodeId', host.nodeId, Number);
      return [];
    }
    const role = isDiskless(host) ? ('tie-breaker' as const) : ('secondary' as const);
    const replica = draft.add(
      Replica,
      { name: `${name} on ${server.name}`, at: host.at },
      { resourceId: resource.id, serverId: server.id, nodeId: index, role, disks },
    );
    if (host.isRemote && !isDiskless(host))
      draft.report(
        host.at,
        `drbdsetup show does not list the disks of ${server.name}. Add its output from that host, or that of drbdadm dump.`,
      );
    if (lower) draft.markUnknown(replica, 'serverId');
    if (host.nodeId) draft.take(replica, 'nodeId', host.nodeId, Number);
    else if (resource.generation === '9') draft.markUnknown(replica, 'nodeId');
    return { replica, server };
  });
  const result = { resource, volumes: [...volumes.values()], replicas, isDefined: true };
  const primary = settingOf(definition.options, 'become-primary-on');
  const named = nodes.filter(({ host }) => primary && (primary.value === 'both' || primary.value === host.name));
  setPrimaries(
    draft,
    result,
    named.map(({ server }) => server),
    primary?.at,
  );
  return result;
}

function serverOf(
  { hosts, draft }: ImportContext,
  host: DrbdHost,
  definition: Definition,
  earlier: ReadonlyMap<string, ImportedResource>,
): Server {
  const { name, lowerResource, address, at } = host;
  const lower = lowerResource === undefined ? undefined : earlier.get(lowerResource)?.replicas[0]?.server;
  if (lower) {
    draft.report(at, `A design has no stacked resources. This replica was placed on ${lower.name} only.`);
    return lower;
  }
  if (name === undefined) return address ? hosts.named(address.ip, at) : hosts.of(definition.document);
  // Identify a host with a misspelled name by its address, unless the resource also lists that host under its correct name.
  const owner = address && !hosts.find(name) ? hosts.find(address.ip) : undefined;
  const isSame =
    owner &&
    owner.hostName !== '' &&
    !definition.hosts.some((other) => other.name !== undefined && hosts.find(other.name) === owner);
  const server = isSame && hosts.isClusterNode(owner) ? owner : hosts.named(name, at);
  if (server.hostName !== name) {
    draft.mistake(
      server,
      'common/host-name-differs',
      at,
      `DRBD names the host ${quoted(name)}, but another file names it ${quoted(server.hostName)}.`,
    );
  }
  return server;
}

/** The paths with the same position in their connections become one replication network. */
function importPaths(
  context: ImportContext,
  resource: Resource,
  { connections }: Definition,
  nodes: readonly Node[],
): void {
  const { draft, networks } = context;
  const links: (DrbdAddress & { readonly server: Server })[][] = [];
  const add = (index: number, node: Node | undefined, address = node?.host.address): void => {
    if (node && address) (links[index] ??= []).push({ ...address, server: node.server });
  };
  const byName = new Map(nodes.map((node) => [node.host.name, node]));
  for (const { paths } of connections) {
    for (const [index, path] of paths.slice(0, MAX_PATHS).entries()) {
      for (const { host, address, isLocal } of path) {
        const server = host === undefined ? undefined : context.hosts.find(host);
        const node = host === undefined ? nodes.find((one) => one.host.address?.ip === address?.ip) : byName.get(host);
        add(index, isLocal ? nodes[0] : (node ?? nodes.find((one) => one.server === server)), address);
      }
    }
  }
  for (const node of nodes) if (!links[0]?.some(({ server }) => server === node.server)) add(0, node);
  const used: Network[] = [];
  for (const ends of links.filter(Boolean)) {
    const at = ends[0]?.at ?? nodes[0]?.host.at;
    if (at) used.push(networks.link({ name: 'replication', purpose: 'replication', at, apartFrom: used }, ends));
    if (at && new Set(ends.map(({ ip }) => ip)).size > nodes.length) {
      draft.report(at, 'The hosts use a separate address for each peer. These links were imported as one network.');
    }
  }
  const [first, ...others] = links.flat();
  if (!first) return;
  draft.set(resource, 'networkIds', [...new Set(used.map(({ id }) => id))], first.at);
  draft.set(resource, 'port', first.port, first.at);
  const otherPort = others.find(({ port }) => port !== first.port);
  if (otherPort)
    draft.report(
      otherPort.at,
      `A resource has one port in a design. ${resource.name} was imported with port ${first.port}.`,
    );
  for (const { host, server } of nodes) {
    if (host.name !== undefined)
      checkOwnAddresses(
        context,
        server,
        links.flat().filter((end) => end.server === server),
      );
  }
}

const MAX_PATHS = 8;

function checkOwnAddresses(
  { draft, documents, hosts }: ImportContext,
  server: Server,
  ends: readonly { ip: string; at: SourceLine }[],
): void {
  const own = documents('addresses').flatMap((document) => (hosts.findOf(document) === server ? document.content : []));
  for (const { ip, at } of own.length === 0 ? [] : ends) {
    if (own.some((one) => canonicalIp(one.ip) === canonicalIp(ip))) continue;
    draft.mistake(
      server,
      'drbd/address-not-on-host',
      at,
      `DRBD uses the address ${ip} on ${server.name}, but no interface of that host has it.`,
    );
  }
}

function minorOf({ device }: DrbdVolume): number | undefined {
  const [, digits] = /^\/dev\/drbd(\d+)$/.exec(device?.path ?? '') ?? [];
  return device?.minor ?? (digits === undefined ? undefined : Number(digits));
}

function importVolumes(
  context: ImportContext,
  resource: Resource,
  nodes: readonly Node[],
): ReadonlyMap<number, Volume> {
  const { draft } = context;
  const volumes = new Map<number, Volume>();
  for (const { host, server } of nodes) {
    for (const one of host.volumes) {
      const { number, device } = one;
      const [minor, at] = [minorOf(one), device?.at ?? one.at];
      const volume =
        volumes.get(number) ??
        draft.add(Volume, { name: `${resource.name}/${number}`, at }, { resourceId: resource.id, number, minor: 0 }, [
          'minor',
        ]);
      volumes.set(number, volume);
      if (minor !== undefined && draft.isUnknown(volume, 'minor')) draft.set(volume, 'minor', minor, at);
      else if (minor !== undefined && minor !== volume.minor) {
        draft.report(
          at,
          `A volume has one minor number in a design. ${volume.name} was imported with ${volume.minor}.`,
        );
      }
      shareVolume(context, { resource, volume, server }, [`/dev/drbd${minor}`, device?.path ?? '']);
    }
  }
  return volumes;
}

function diskEntry(
  { devices }: ImportContext,
  server: Server,
  { disk, metaDisk }: DrbdVolume,
  volumeId: string,
): Replica['disks'] {
  if (!disk || disk.value === 'none') return [];
  const deviceId = (path: string, at: SourceLine): string => {
    const shared = devices.findShared(server, path, at);
    return (shared && shared.logicalVolume === undefined ? shared.storage : devices.disk(server, path, at)).id;
  };
  const [, metaPath, index] = /^(?!internal$)([^[]+)(?:\[(\d+)\])?$/.exec(metaDisk?.value ?? '') ?? [];
  return [
    {
      volumeId,
      backingId: deviceId(disk.value, disk.at),
      ...(metaDisk && metaPath !== undefined && { metaId: deviceId(metaPath, metaDisk.at) }),
      ...(index !== undefined && { metaIndex: Number(index) }),
    },
  ];
}
