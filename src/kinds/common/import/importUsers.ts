import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { slugOf } from '#core/model/slug.ts';
import { detailOf, enclosing, type DrawnPart } from '#import/exported/drawnTopology.ts';
import type { Storage, TopologyImport } from '#import/exported/topologyImport.ts';
import { Filesystem, Mount, Service } from '../model/elements/index.ts';
import { presetOf, SERVICE_PRESETS } from '../model/presets/servicePresets.ts';
import { defaultSize } from './importServers.ts';
import { readServiceLabel } from './readServiceLabel.ts';
import { roleNamed } from './roleNamed.ts';
import { REMOTE_COPY } from '../model/services/standbys.ts';
import { drawnFailover } from './drawnFailover.ts';

/** A mount to create: either drawn in the diagram, or needed by a service in a diagram that hides mounts. */
interface MountPlan {
  readonly part?: DrawnPart;
  readonly serverId: ElementId;
  readonly standbyIds: readonly ElementId[];
  readonly storage: Storage | undefined;
  readonly path: string;
}

interface ServicePlan {
  readonly part: DrawnPart;
  readonly serverId: ElementId;
  readonly standbyIds: readonly ElementId[];
  readonly mount: MountPlan | undefined;
  readonly raw: readonly Storage[];
}

const FILESYSTEMS = ['xfs', 'ext4', 'gfs2', 'ocfs2'] as const;
const ASSUMED_STANDBYS =
  'The graph does not show standby servers. Cluster peers with access to the same storage were assumed.';

/** Imports the mounts and services of an exported diagram, and their filesystems. */
export function importMountsAndServices(context: TopologyImport): void {
  const planner = createPlanner(context);
  const services = context.parts('service').flatMap((part) => planService(part, planner, context) ?? []);
  if (context.parts('mount').length === 0) {
    context.hiddenLayers.add('mounts');
    for (const server of context.parts('server')) {
      for (const { link, to } of context.linksFrom(server, 'use')) {
        const [storage, serverId] = [context.storage.get(to), context.idOf(server)];
        if (storage?.form !== 'files' || serverId === undefined) continue;
        planner.assumeMount(storage, serverId, undefined);
        context.take(link);
      }
    }
    const used = new Set([
      ...services.flatMap(({ raw }) => raw.map(({ id }) => id)),
      ...context.builder.elements.map((element) => ('backingId' in element ? element.backingId : undefined)),
    ]);
    for (const storage of new Set(context.storage.values())) {
      // A diagram of a DRBD pair often hides the mount. Add it, or the cluster would have nothing to start.
      if (storage.primaryIds && !used.has(storage.id)) {
        for (const serverId of storage.primaryIds) planner.assumeMount(storage, serverId, undefined);
      }
    }
  }
  for (const [storage, mounts] of groupBy(planner.mounts, (mount) => mount.storage))
    addMounts(storage, mounts, context);
  const rawUsers = groupBy(services, ({ raw }) => raw[0]);
  for (const service of services) {
    const isShared =
      service.raw.length > 0 && rawUsers.get(service.raw[0])?.some(({ serverId }) => serverId !== service.serverId);
    addService(service, isShared === true, context);
  }
  for (const storage of services.filter(usesLogicalVolumes).flatMap(({ raw }) => raw)) storage.addVolumeGroup?.();
}

/** The LUNs of an iSCSI target, which only the workbench style shows. Undefined for other services. */
function drawnLuns({ part, raw }: ServicePlan): readonly number[] | undefined {
  const luns = detailOf(part, /^LUN (\d{1,3}(?:, \d{1,3})*)$/)?.split(', ');
  if (raw.length === 0 || (!luns && !/^iscsi\b/i.test(part.name))) return undefined;
  return (luns ?? []).map(Number).filter((lun) => lun <= 255);
}

/** An iSCSI target exports whole devices, unless the graph names a logical volume. */
function usesLogicalVolumes(service: ServicePlan): boolean {
  return !drawnLuns(service) || detailOf(service.part, /^LV /) !== undefined;
}

interface Planner {
  readonly mounts: readonly MountPlan[];
  mountOf(part: DrawnPart): MountPlan | undefined;
  assumeMount(storage: Storage, serverId: ElementId, standbyIds: readonly ElementId[] | undefined): MountPlan;
  /** The servers that could take over a mount or service that runs on `serverId` and uses `storage`. */
  standbysFor(storage: Storage | undefined, serverId: ElementId): ElementId[];
}

function createPlanner(context: TopologyImport): Planner {
  const drawn = context.parts('mount').flatMap((part) => {
    const serverId = context.serverIdOf(part);
    const use = context.linksFrom(part, 'use').find(({ to }) => context.storage.has(to));
    if (use) context.take(use.link);
    if (
      use?.to.role === 'disk' &&
      context.storage.get(use.to)?.form === 'block' &&
      context.serverIdOf(use.to) !== serverId
    ) {
      context.builder.report(use.link.place, 'The mount uses a disk of another server. It was imported as drawn.');
    }
    return serverId === undefined ? [] : [{ part, serverId, storage: use && context.storage.get(use.to) }];
  });
  const usersOf = groupBy(drawn, ({ storage }) => storage);
  const clusters = new Map(context.parts('server').map((part) => [context.idOf(part), enclosing(part, 'cluster')]));
  const standbysFor: Planner['standbysFor'] = (storage, serverId) => {
    const able = storage?.serverIds ?? usersOf.get(storage)?.map((user) => user.serverId) ?? [];
    const cluster = clusters.get(serverId);
    const isPeer = (id: ElementId): boolean =>
      storage?.primaryIds !== undefined || (cluster !== undefined && clusters.get(id) === cluster);
    const ids = storage ? [...new Set(able)].filter((id) => id !== serverId && isPeer(id)) : [];
    if (ids.length > 0) context.assume(ASSUMED_STANDBYS);
    return ids;
  };
  const movesBetween = (storage: Storage | undefined, serverId: ElementId): ElementId[] => {
    const isShared = usersOf.get(storage)?.some((user) => user.serverId !== serverId) === true;
    return storage?.form !== 'block' || isShared || isMultiPrimary(storage) ? [] : standbysFor(storage, serverId);
  };
  const paths = new Set<string>();
  const freePath = (name: string, serverIds: readonly ElementId[]): string => {
    let path = `/srv/${slugOf(name)}`;
    const isUsed = (id: ElementId): boolean => paths.has(`${id} ${path}`);
    for (let count = 2; serverIds.some(isUsed); count += 1) path = `/srv/${slugOf(name)}-${count}`;
    for (const id of serverIds) paths.add(`${id} ${path}`);
    context.assume('Mount points that the graph does not specify were placed in /srv.');
    return path;
  };
  for (const { part, serverId } of drawn) paths.add(`${serverId} ${drawnPath(part) ?? ''}`);
  const plans = new Map(
    drawn.map(({ part, serverId, storage }): [DrawnPart, MountPlan] => {
      const standbyIds = drawnStandbys(part, context) ?? movesBetween(storage, serverId);
      const path = drawnPath(part) ?? freePath(part.name, [serverId, ...standbyIds]);
      if (!storage && !detailOf(part, /^on /))
        context.builder.report(part.place, 'The graph shows no storage for this mount.');
      return [part, { part, serverId, standbyIds, storage, path }];
    }),
  );
  const mounts = [...plans.values()];
  const assumed = new Map<string, MountPlan>();
  return {
    mounts,
    standbysFor,
    mountOf: (part) => plans.get(part),
    assumeMount: (storage, serverId, shown) => {
      const isPerServer = storage.form === 'files' || isMultiPrimary(storage);
      const key = isPerServer ? `${storage.id} ${serverId}` : storage.id;
      const known = assumed.get(key);
      if (known) return known;
      const standbyIds = isPerServer ? [] : (shown ?? movesBetween(storage, serverId));
      const mount = { serverId, standbyIds, storage, path: freePath(storage.name, [serverId, ...standbyIds]) };
      context.assume(
        'The graph shows no mounts. One was added for each DRBD volume and for the storage of each service.',
      );
      assumed.set(key, mount);
      mounts.push(mount);
      return mount;
    },
  };
}

function isMultiPrimary({ primaryIds = [] }: Storage): boolean {
  return primaryIds.length > 1;
}

function drawnPath(part: DrawnPart): string | undefined {
  return detailOf({ details: [...part.details, part.name] }, /^\/.*/);
}

function drawnStandbys(
  { standbys, place }: DrawnPart,
  { idOf, parts, builder }: TopologyImport,
): ElementId[] | undefined {
  const remote = standbys?.length ? parts('disk').filter(({ details }) => details.includes(REMOTE_COPY)) : [];
  if (remote.length > 0 && !remote.some(({ within }) => standbys?.some((server) => server === within[0])))
    builder.report(
      place,
      'No recovery server shows it. It still runs there after a takeover if its storage has a remote copy.',
    );
  return (
    standbys &&
    [...new Set(standbys)].flatMap((server) =>
      server.role === 'server' && !remote.some(({ within }) => within[0] === server) ? (idOf(server) ?? []) : [],
    )
  );
}

function planService(part: DrawnPart, planner: Planner, context: TopologyImport): ServicePlan | undefined {
  const uses = context.linksFrom(part, 'use');
  const onMount = uses.find(({ to }) => planner.mountOf(to));
  const onServer = uses.find(({ to }) => to.role === 'server');
  const onStorage = uses.flatMap(({ link, to }) => {
    const storage = context.storage.get(to);
    return storage ? [{ link, to, storage }] : [];
  });
  const [first] = onStorage;
  // An arrow to a volume or an NFS export points at a storage server, not at the server that runs the service.
  const beside = onServer ?? onMount ?? (first?.storage.form === 'block' ? first : undefined);
  let serverId = context.serverIdOf(part) ?? (beside && context.serverIdOf(beside.to));
  if (serverId === undefined) return undefined;
  const isRaw =
    onServer !== undefined ||
    context.parts('mount').length > 0 ||
    detailOf(part, /^(?:LV|LUN) |^(?:live migration|raw)$/) !== undefined;
  const raw = onStorage.filter(({ storage }) => isRaw && storage.form === 'block');
  const hidden = onMount || raw.length > 0 ? undefined : first;
  const [primaryId] = hidden?.storage.primaryIds ?? [];
  if (primaryId !== undefined && !part.standbys && !hidden?.storage.primaryIds?.includes(serverId)) {
    context.builder.report(part.place, 'The service is drawn on a secondary disk. It was placed on the primary.');
    serverId = primaryId;
  }
  context.take(...[onMount, onServer, hidden, ...raw].flatMap((use) => use?.link ?? []));
  const shown = drawnStandbys(part, context);
  const mount = onMount ? planner.mountOf(onMount.to) : hidden && planner.assumeMount(hidden.storage, serverId, shown);
  const followsMount = mount !== undefined && mount.standbyIds.length > 0;
  const standbyIds =
    shown ?? (followsMount ? mount.standbyIds : planner.standbysFor(mount?.storage ?? raw[0]?.storage, serverId));
  if (hidden && mount?.standbyIds.length === 0)
    for (const id of standbyIds) planner.assumeMount(hidden.storage, id, shown);
  return { part, serverId, standbyIds, mount, raw: raw.map(({ storage }) => storage) };
}

/** Mounts of a block device share a filesystem, unless they are different logical volumes or on the same server. */
function addMounts(storage: Storage | undefined, mounts: readonly MountPlan[], context: TopologyImport): void {
  const { builder } = context;
  const positions = new Map(
    [...groupBy(mounts, ({ serverId }) => serverId).values()].flatMap((own) =>
      own.map((mount, at) => [mount, at] as const),
    ),
  );
  const volumeOf = ({ part }: MountPlan): string | undefined => part && detailOf(part, /^LV (.{1,100})$/);
  const groups = groupBy(mounts, (mount) => volumeOf(mount) ?? positions.get(mount));
  for (const group of groups.values()) {
    const logicalVolume = volumeOf(group[0]) ?? (groups.size > 1 ? slugOf(group[0].path) : undefined);
    const sourceId = storage?.form === 'block' ? addFilesystem(storage, group, logicalVolume, context) : storage?.id;
    for (const { part, serverId, standbyIds, path } of group) {
      const fields = {
        serverId,
        standbyIds: [...standbyIds],
        path,
        options: part?.details.includes('read-only') ? ['ro'] : [],
        ...(sourceId !== undefined && { sourceId }),
      };
      if (part) context.add(Mount, part, fields);
      else builder.add(Mount, path, fields);
      addUsers(storage ? [storage] : [], [serverId, ...standbyIds], context);
    }
  }
}

function addFilesystem(
  storage: Storage,
  mounts: readonly MountPlan[],
  logicalVolume: string | undefined,
  context: TopologyImport,
): ElementId {
  const details = mounts.flatMap(({ part }) => part?.details ?? []).map((text) => text.toLowerCase());
  const shown = FILESYSTEMS.find((type) => details.includes(type));
  if (!shown)
    context.assume('The graph specifies no filesystem types. XFS was assumed, or GFS2 for concurrent mounts.');
  const fsType = shown ?? (mounts.length > 1 || isMultiPrimary(storage) ? 'gfs2' : 'xfs');
  if (logicalVolume !== undefined) storage.addVolumeGroup?.();
  return context.builder.add(Filesystem, fsType === 'ext4' ? fsType : fsType.toUpperCase(), {
    backingId: storage.id,
    fsType,
    ...(logicalVolume !== undefined && { logicalVolume }),
  });
}

/** Adds a service. `isShared` is true if services on other servers have raw volumes on the same storage. */
function addService(service: ServicePlan, isShared: boolean, context: TopologyImport): void {
  const { part, serverId, standbyIds, mount, raw } = service;
  const luns = drawnLuns(service);
  const assumesMigration = !luns && isShared;
  if (assumesMigration)
    context.assume(
      'Services on different servers use one block device. Virtual machines with live migration were assumed.',
    );
  const liveMigration = assumesMigration || part.details.includes('live migration');
  const role = luns ? 'iscsi' : raw.length > 0 || liveMigration ? 'guest' : roleOf(part.name);
  context.assume('The role and the data directory of each service were derived from its name and its storage.');
  const ownPath = presetOf({ role }).data === 'optional' ? '' : `/var/lib/${slugOf(part.name)}`;
  const logicalVolume = detailOf(part, /^LV (.{1,100})$/) ?? slugOf(part.name);
  const isDivided = usesLogicalVolumes(service);
  const rawVolumes = raw.slice(0, 50).map(({ id }, row) => ({
    storageId: id,
    ...(isDivided && { logicalVolume, size: defaultSize('os') }),
    ...(luns?.[row] !== undefined && { lun: luns[row] }),
  }));
  if (luns)
    context.assume('The graph specifies no iSCSI names. Each target got an example IQN, and no allowed initiators.');
  if (raw.length > 0 && isDivided) context.assume('The graph specifies no sizes of raw volumes. 20 GiB was assumed.');
  if (detailOf(part, /^(with|apart from|after) /) !== undefined) {
    context.builder.report(part.place, 'Placement constraints are not imported.');
  }
  // The workbench style of release 0.1.0, which has details but no standbys, adds no question mark.
  const isLiteral = part.details.some((text) => !/^(?:raw$|\(needs |failover by )/.test(text)) && !part.standbys;
  const { name, ...tentative } = isLiteral ? { name: part.name } : readServiceLabel(part.name);
  context.add(
    Service,
    part,
    {
      ...tentative,
      serverId,
      standbyIds: [...standbyIds],
      role,
      dataPath: mount ? `${mount.path.replace(/\/$/, '')}/${slugOf(part.name)}`.slice(0, 300) : ownPath,
      ...(raw.length > 0 && { rawVolumes }),
      ...(liveMigration && { liveMigration }),
      ...drawnFailover(part),
    },
    name,
  );
  const serverIds = [serverId, ...standbyIds];
  // A service that other software fails over implies no cluster.
  for (const some of drawnFailover(part).failoverBy ? serverIds.map((id) => [id]) : [serverIds])
    addUsers(raw, some, context);
}

function roleOf(name: string): Service['role'] {
  const roles = Object.keys(SERVICE_PRESETS) as Service['role'][];
  // The members of a tier are numbered.
  const stem = name.replace(/ \d+$/, '').toLowerCase();
  return roles.find((role) => presetOf({ role }).name.toLowerCase() === stem) ?? roleNamed(name) ?? 'custom';
}

function addUsers(storages: readonly Storage[], serverIds: readonly ElementId[], context: TopologyImport): void {
  for (const storage of storages) for (const id of serverIds) storage.addClient?.(id);
  if (serverIds.length > 1) context.failoverGroups.push(serverIds);
}
