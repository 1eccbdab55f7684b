import { groupBy } from '#core/model/groupBy.ts';
import type { Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { settingOf } from '#formats/config/source.ts';
import { Address, FloatingAddress, type Mount, type Server, type Service } from '#kinds/common/index.ts';
import { kindOf, parameterOf, virtualAddressOf, volumeGroupOf, type AgentKind } from '#formats/pacemaker/agents.ts';
import type { ReplicatedResource } from '#kinds/common/import/config/storageProviders.ts';
import { softwareOf } from '../../model/softwareOf.ts';
import { checkFilesystems, checkServices } from './checkConstraints.ts';
import { checkManaged, checkParameters, checkReferences } from './checkResources.ts';
import type { ClusterScope } from './clusterScope.ts';
import { importDrbdAgents } from './importDrbdAgents.ts';
import { importFilesystem, type ImportedFilesystem } from './importFilesystem.ts';
import { completeIscsiTarget, findIscsiTargets, type IscsiTarget } from './importIscsiTargets.ts';
import { importRawVolumes } from './importRawVolumes.ts';
import { importService, metaOf } from './importServices.ts';
import { createPlacer, type Placement } from './placeFamily.ts';
import { relateServices } from './relateServices.ts';
import { drbdUnder, resolveVolumeGroup } from './resolveDevices.ts';
import { linksFrom, promotedMax, type Family } from './resourceGraph.ts';

/** The design elements created from the cluster's resources so far. */
interface Progress {
  readonly mountsOf: (family: Family) => readonly Mount[];
  readonly mountsInGroup: ReadonlyMap<string | undefined, readonly Mount[]>;
  readonly hasExports: boolean;
  readonly services: Map<Primitive, Service>;
  /** The link monitors already imported as part of a virtual IP address. */
  readonly monitors: Set<Primitive>;
  readonly monitorsByAttribute: ReadonlyMap<string, Primitive>;
}

/** Imports the resources of a cluster, other than its fence devices, as mounts, services, addresses and NFS servers. */
export function importResources(scope: ClusterScope): void {
  const { graph, cluster } = scope;
  const place = createPlacer(scope);
  checkReferences(scope);
  checkParameters(scope);
  checkManaged(scope);
  importDrbdAgents(scope, place);
  const families = graph.families.filter(({ primitives }) =>
    primitives.some((one) => !/^(?:fence|drbd)$/.test(kindOf(one))),
  );
  const placements = new Map(families.map((family) => [family, onDisks(scope, family, place(family))]));
  for (const [family, { servers }] of placements) importVolumeGroups(scope, family, servers);
  const filesystems = [...placements].flatMap(([family, placement]) =>
    ofKind(family, 'filesystem').flatMap((primitive) => importFilesystem(scope, primitive, family, placement) ?? []),
  );
  if (cluster.manager !== 'drbd-reactor' && !scope.isExcerpt) {
    checkFilesystems(scope, filesystems);
    checkServices(scope, filesystems);
  }
  const byFamily = groupBy(filesystems, ({ family }) => family);
  const firstMounts = (list: readonly ImportedFilesystem[]): readonly Mount[] =>
    list.flatMap(({ mounts }) => mounts.slice(0, 1));
  const mountsOf = (family: Family): readonly Mount[] => firstMounts(byFamily.get(family) ?? []);
  const grouped = groupBy(
    filesystems.filter(({ primitive }) => graph.parentOf(primitive.id)?.form === 'group'),
    ({ primitive }) => graph.parentOf(primitive.id)?.id,
  );
  const mountsInGroup = new Map([...grouped].map(([id, list]) => [id, firstMounts(list)]));
  const progress: Progress = {
    mountsOf,
    mountsInGroup,
    hasExports: families.some((family) => ofKind(family, 'export').length > 0),
    services: new Map(),
    monitors: new Set(),
    monitorsByAttribute: new Map(
      families.flatMap((family) => ofKind(family, 'link-monitor')).map((one) => [attributeOf(one), one]),
    ),
  };
  // Import order matters: an address may depend on a clone, and may absorb a link monitor.
  const rankOf = (family: Family): number => (ofKind(family, 'link-monitor').length > 0 ? 2 : Number(!family.clone));
  for (const [family, placement] of [...placements].sort(([a], [b]) => rankOf(a) - rankOf(b))) {
    importFamily(scope, family, placement, progress);
  }
  relateServices(scope, progress.services, mountsOf);
  reportGenerated(scope);
  const users = groupBy(
    [...placements].flatMap(([family, placement]) =>
      drbdUnder(scope, family).map((imported) => ({ imported, placement })),
    ),
    ({ imported }) => imported,
  );
  for (const [family, list] of scope.drbd) {
    for (const imported of list)
      finishDrbd(imported, family, users.get(imported)?.[0].placement ?? place(family, true));
  }
}

/** Limits the placement to nodes with a DRBD backing disk, because a design runs nothing on a diskless node. */
function onDisks(scope: ClusterScope, family: Family, placement: Placement): Placement {
  const [primitive] = [...ofKind(family, 'filesystem'), ...family.primitives];
  if (!primitive) return placement;
  if (placement.isNowhere) scope.draft.report(primitive.at, `The constraints allow ${primitive.id} on no node.`);
  const diskless = drbdUnder(scope, family).flatMap(({ replicas }) =>
    replicas.filter(({ replica, server }) => replica.role === 'tie-breaker' && placement.servers.includes(server)),
  );
  const servers = placement.servers.filter((server) => !diskless.some((one) => one.server === server));
  if (servers.length === 0) return placement;
  for (const { replica, server } of diskless) {
    scope.draft.mistake(
      replica,
      'cluster/tiebreaker-may-be-promoted',
      primitive.at,
      `No constraint keeps ${primitive.id} away from ${server.name}, which has no disk for it.`,
    );
  }
  return { ...placement, servers };
}

function ofKind({ primitives }: Family, ...kinds: readonly AgentKind[]): readonly Primitive[] {
  return primitives.filter((primitive) => kinds.includes(kindOf(primitive)));
}

function importFamily(scope: ClusterScope, family: Family, placement: Placement, progress: Progress): void {
  const { mountsOf, services, monitors } = progress;
  const { draft } = scope;
  const own = mountsOf(family);
  const mounts = own.length > 0 ? own : linksFrom(family).flatMap(({ clone }) => mountsOf(clone));
  const isCloned = family.clone !== undefined;
  // If several groups are colocated, a resource uses only the mounts of its own group.
  const mountsFor = ({ id }: Primitive): readonly Mount[] =>
    progress.mountsInGroup.get(scope.graph.parentOf(id)?.id) ?? mounts;
  const nfs = isCloned || own.length === 0 ? [] : ofKind(family, 'nfs-server', 'export');
  const addresses = isCloned ? [] : ofKind(family, 'address').filter((one) => virtualAddressOf(one));
  const daemons =
    isCloned && progress.hasExports && ofKind(family, 'export').length === 0 ? ofKind(family, 'nfs-server') : [];
  for (const { id, at } of daemons) draft.report(at, generatedMessage(id), 'note');
  const targets = findIscsiTargets(scope, family, placement.servers);
  const partsOf = ({ units, portBlocks }: IscsiTarget): readonly Primitive[] => [
    ...units.map(({ primitive }) => primitive),
    ...portBlocks,
  ];
  const taken = new Set([...nfs, ...daemons, ...addresses, ...[...targets.values()].flatMap(partsOf)]);
  const others = ofKind(family, 'service', 'address', 'nfs-server', 'export', 'link-monitor').filter(
    (one) => !taken.has(one) && !monitors.has(one),
  );
  // An address with no mount or service to move with would be unmanaged, so it is imported as a service instead.
  const [followed] = family.links.flatMap(({ clone }) => clone.primitives.flatMap((one) => services.get(one) ?? []));
  const isAlone = own.length === 0 && others.length === 0 && !followed;
  for (const primitive of isAlone ? addresses : others) {
    const target = targets.get(primitive);
    const service = importService(scope, target?.remainder ?? primitive, {
      ...(target && { role: 'iscsi' }),
      placement,
      mounts: kindOf(primitive) === 'service' && !startsBeforeStorage(scope, primitive) ? mountsFor(primitive) : [],
      isCloned,
    });
    if (target) completeIscsiTarget(scope, service, [primitive, target], placement.servers);
    else importRawVolumes(scope, service, { primitive, family, servers: placement.servers });
    for (const one of [primitive, ...(target ? partsOf(target) : [])]) services.set(one, service);
  }
  const [first] = [...targets.keys(), ...family.primitives].flatMap((primitive) => services.get(primitive) ?? []);
  const { preference } = placement;
  if (first && !isCloned && preference && preference.score > 0 && preference.score !== 100) {
    draft.set(first, 'preference', Math.min(preference.score, MAX_PREFERENCE), preference.at);
  }
  const floating = (isAlone ? [] : addresses).flatMap((primitive) =>
    importAddress(scope, primitive, placement, {
      followsId: ((own.length > 0 ? mountsFor(primitive)[0] : first) ?? followed)?.id,
      isForNfs: nfs.length > 0,
    }),
  );
  if (nfs.length > 0) for (const provider of scope.storage.providers) provider.importExports?.(nfs, own, floating[0]);
  importMonitors(scope, placement, floating[0], progress);
}

/** If unrecognized software starts before the filesystems in its group, it cannot store its data on them. */
function startsBeforeStorage({ graph }: ClusterScope, primitive: Primitive): boolean {
  const group = graph.parentOf(primitive.id);
  if (group?.form !== 'group' || softwareOf(primitive) !== undefined) return false;
  const first = group.memberIds
    .slice(0, MAX_LEADING)
    .findIndex((id) => graph.primitivesOf(id).some((one) => kindOf(one) === 'filesystem'));
  return group.memberIds.slice(0, Math.max(first, 0)).includes(primitive.id);
}

/** How many group members are searched for the first filesystem. */
const MAX_LEADING = 50;
const MAX_PREFERENCE = 5_000;

function importAddress(
  scope: ClusterScope,
  primitive: Primitive,
  { servers }: Placement,
  { followsId, isForNfs }: { readonly followsId: string | undefined; readonly isForNfs: boolean },
): FloatingAddress[] {
  const { draft, networks, cluster } = scope;
  const { at } = primitive;
  const ip = virtualAddressOf(primitive)?.ip;
  if (ip === undefined) return [];
  const purpose = isForNfs ? 'storage' : 'client';
  const network = networks.link(
    { name: purpose, purpose, ip, at },
    servers.map((server) => ({ server, at })),
  );
  const address = draft.add(
    FloatingAddress,
    { name: ip, at },
    { clusterId: cluster.id, networkId: network.id, ip, followsId },
  );
  draft.setOptions(address, 'metaOptions', metaOf(scope, primitive));
  return [address];
}

function attributeOf(monitor: Primitive): string {
  return (
    parameterOf(monitor, 'name') ??
    (monitor.agent.type === 'ethmonitor' ? `ethmonitor-${parameterOf(monitor, 'interface')}` : 'pingd')
  );
}

/** A location rule on the attribute that ping or ethmonitor sets becomes the link monitor of the address. */
function importMonitors(
  { draft }: ClusterScope,
  { rules }: Placement,
  address: FloatingAddress | undefined,
  { monitors, monitorsByAttribute }: Progress,
): void {
  for (const { names } of rules) {
    const monitor = monitorsByAttribute.get(names[0] ?? '');
    if (!monitor || !address) continue;
    monitors.add(monitor);
    draft.set(address, 'monitor', monitor.agent.type === 'ethmonitor' ? 'ethmonitor' : 'ping', monitor.at);
    const name = settingOf(monitor.parameters, 'interface');
    for (const own of name ? draft.all(Address) : [])
      if (own.networkId === address.networkId) draft.take(own, 'interfaceName', name);
    const hosts = parameterOf(monitor, 'host_list');
    if (hosts !== undefined) draft.set(address, 'pingHosts', hosts.split(/\s+/).filter(Boolean), monitor.at);
  }
}

function generatedMessage(id: string): string {
  return `${id} has no element of its own. It is kept in the imported configuration.`;
}

/** Reports the resources that have no design element because a bundle generates them from the storage. */
function reportGenerated({ draft, graph }: ClusterScope): void {
  for (const family of graph.families) {
    for (const primitive of ofKind(family, 'volume-group', 'dlm', 'lock-daemon', 'nfs-notify', 'remote')) {
      const { id, at } = primitive;
      if (kindOf(primitive) === 'remote')
        draft.report(at, `The Pacemaker Remote node ${id} is kept, but not simulated.`, 'note');
      else if (volumeGroupOf(primitive) === undefined) draft.report(at, generatedMessage(id), 'note');
    }
  }
}

function importVolumeGroups(scope: ClusterScope, family: Family, servers: readonly Server[]): void {
  for (const primitive of family.primitives) {
    const name = volumeGroupOf(primitive);
    const storage = name === undefined ? undefined : resolveVolumeGroup(scope, name, { primitive, family, servers });
    if (storage) scope.storage.connect(storage, servers, primitive.at);
  }
}

function finishDrbd(
  imported: ReplicatedResource,
  { clone, primitives: [primitive] }: Family,
  { servers, preference }: Placement,
): void {
  if (!primitive) return;
  if (imported.volumes.length === 0 && !imported.isDefined) imported.addVolume('', primitive.at);
  const diskful = servers.filter((server) =>
    imported.replicas.some((one) => one.server === server && one.replica.role !== 'tie-breaker'),
  );
  const count = clone && promotedMax(clone) > 1 && imported.resource.mode === 'dual-primary' ? 2 : 1;
  imported.setPrimaries(diskful.slice(0, count), diskful.length <= count ? (clone ?? primitive).at : preference?.at);
}
