import type { SourceLine } from '#core/model/imported.ts';
import { canonicalIp } from '#core/network/subnet.ts';
import { joinFirstNames } from '#core/rules/formatNames.ts';
import { isDiskless, linksOf, minorOf } from '#formats/drbd/effectiveSettings.ts';
import type { DrbdAddress, DrbdHost, DrbdVolume } from '#formats/drbd/parseDrbd.ts';
import { leaveOut, quoted, settingOf } from '#formats/config/source.ts';
import type { Network, Server } from '#kinds/common/index.ts';
import { Replica, Resource, Volume } from '../../index.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import { reportConflicts } from '#import/config/reportConflicts.ts';
import { applyOptions, DRBD_DEFAULTS } from './applyOptions.ts';
import { checkConnectionFencing } from './checkConnectionFencing.ts';
import { checkDefinition } from './checkDefinition.ts';
import { settingsToCompare, definitionsOf, type Definition } from './definitions.ts';
import { findUnmatched } from './findUnmatched.ts';
import { generationOf } from './generationOf.ts';
import { setPrimaries, shareVolume, type ImportedResource } from './importedResource.ts';
import { requireFewSettings, resolveOptions, type Resolved } from './resolveOptions.ts';
import type { Reviewed } from './reviewResources.ts';
import { RemoteCopy } from '#kinds/drbd/model/elements.ts';

/** A host section and its server. */
interface Node {
  readonly host: DrbdHost;
  readonly server: Server;
}

/** Imports the DRBD resources, with their servers, disks and replication networks. */
export function importDrbd(context: ImportContext): (ImportedResource & Reviewed)[] {
  const imported = new Map<string, ImportedResource & Reviewed>();
  const isStacked = ([{ hosts }]: readonly [Definition, ...Definition[]]): boolean =>
    hosts.some(({ lowerResource }) => lowerResource !== undefined);
  const all = definitionsOf(context).toSorted((a, b) => Number(isStacked(a)) - Number(isStacked(b)));
  requireFewSettings(all.flat());
  const unmatched = findUnmatched(
    context,
    all.map(([first]) => first),
  );
  return all.flatMap((copies) => {
    const [definition] = copies;
    const reason = describeGap(definition, imported) ?? unmatched.get(definition);
    if (reason !== undefined) {
      for (const { at, hosts, connections, options, volumeOptions, common } of copies)
        leaveOut(
          context.draft.report,
          { at, hosts, connections, volumeOptions, own: options.slice(common.length) },
          reason,
        );
      return [];
    }
    const resolve = (copy: Definition): Resolved => {
      // A stacked section stands for the hosts of its lower resource.
      const hosts = copy.hosts.map((host) => {
        const lower = imported.get(host.lowerResource ?? '')?.definition.hosts;
        return lower ? { ...host, aliases: lower.flatMap(({ name }) => name ?? []) } : host;
      });
      return resolveOptions({ ...copy, hosts });
    };
    const resolved = resolve(definition);
    const result = importResource(context, resolved, imported);
    imported.set(definition.name, result);
    checkDefinition(context.draft, result.resource, resolved);
    checkConnectionFencing(context.draft, result.resource, resolved);
    reportConflicts(
      context.draft,
      result.resource,
      [resolved, ...copies.slice(1).map(resolve)].map((one) =>
        settingsToCompare(one.definition, one.options, one.scopes),
      ),
    );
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
  resolved: Resolved,
  earlier: ReadonlyMap<string, ImportedResource>,
): ImportedResource & Reviewed {
  const [{ draft }, { definition, remote }] = [context, resolved];
  const { name, at } = definition;
  const nodes = definition.hosts.map((host) => ({ host, server: serverOf(context, host, definition, earlier) }));
  const fields = { ...DRBD_DEFAULTS, resourceName: name, generation: '8.4' as const, port: 7788, networkIds: [] };
  const resource = draft.add(Resource, { name, at }, fields, ['generation', 'port', 'networkIds']);
  const generation = generationOf(definition);
  if (generation) draft.set(resource, 'generation', generation.value, generation.at);
  applyOptions(draft, resource, resolved);
  importPaths(context, resource, definition, nodes);
  const volumes = importVolumes(context, resource, nodes);
  const copies: RemoteCopy[] = [];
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
      copies.push(copy);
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
  const result = { resource, volumes: [...volumes.values()], replicas, copies, isDefined: true };
  const primary = settingOf(definition.options, 'become-primary-on');
  const named = nodes.filter(({ host }) => primary && (primary.value === 'both' || primary.value === host.name));
  setPrimaries(
    draft,
    result,
    named.map(({ server }) => server),
    primary?.at,
  );
  return { ...result, ...resolved, servers: new Map(nodes.map(({ host, server }) => [host, server])) };
}

function serverOf(
  { hosts, draft }: ImportContext,
  host: DrbdHost,
  definition: Definition,
  earlier: ReadonlyMap<string, ImportedResource>,
): Server {
  const { name, lowerResource, address, at } = host;
  const lower = lowerResource === undefined ? undefined : earlier.get(lowerResource)?.replicas[0]?.server;
  const others = host.aliases.filter((alias) => !lower || hosts.find(alias) !== lower);
  const without = others.length > 0 ? `, and a bundle does not configure it on ${joinFirstNames(others)}` : '';
  if (lower) {
    draft.report(at, `A design has no stacked resources. This replica was placed on ${lower.name} only${without}.`);
    return lower;
  }
  if (without)
    draft.report(at, `Hosts cannot share a section in a design. This replica was placed on ${name} only${without}.`);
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
function importPaths(context: ImportContext, resource: Resource, definition: Definition, nodes: readonly Node[]): void {
  const { draft, networks } = context;
  const links: (DrbdAddress & { readonly server: Server })[][] = [];
  const add = (index: number, node: Node | undefined, address = node?.host.address): void => {
    if (node && address) (links[index] ??= []).push({ ...address, server: node.server });
  };
  const byHost = new Map(nodes.map((node) => [node.host, node]));
  for (const { paths } of linksOf(definition))
    for (const [index, path] of paths.entries())
      for (const { host, address } of path) add(index, byHost.get(host), address);
  for (const node of nodes) if (!links[0]?.some(({ server }) => server === node.server)) add(0, node);
  const used: Network[] = [];
  for (const ends of links.filter(Boolean)) {
    const at = ends[0]?.at ?? nodes[0]?.host.at;
    if (at) used.push(networks.link({ name: 'replication', purpose: 'replication', at, apartFrom: used }, ends));
  }
  const [first] = links.flat();
  if (!first) return;
  draft.set(resource, 'networkIds', [...new Set(used.map(({ id }) => id))], first.at);
  draft.set(resource, 'port', first.port, first.at);
  for (const { host, server } of nodes) {
    if (host.name !== undefined)
      checkOwnAddresses(
        context,
        server,
        links.flat().filter((end) => end.server === server),
      );
  }
}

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
