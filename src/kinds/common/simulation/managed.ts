import type { DesignIndex } from '#core/model/designIndex.ts';
import { identify } from '#core/model/identifiers.ts';
import type { ManagedOperation, ManagedResource } from '#core/resources/managedResource.ts';
import type { Need, PathContext } from '#core/storage/offer.ts';
import { areBindsInFstab, bindResource, dataBinds } from '../model/services/dataBinds.ts';
import {
  dataMountOf,
  isClusterMount,
  isDlmMount,
  mountOptionsOf,
  mountsOfService,
} from '../model/storage/dataMount.ts';
import { Service, type Mount } from '../model/elements/index.ts';
import { isIscsiTarget } from '../model/services/iscsiTarget.ts';
import { DLM_ID, GROUP_RANK } from '../model/services/managedIds.ts';
import { migratesLive, rawStorageOf } from '../model/storage/rawVolumes.ts';
import {
  groupOf,
  groupServices,
  idPart,
  serviceIds,
  serviceResourceId,
  type ClusterMounts,
  type ServiceGroup,
} from '../model/services/serviceGroups.ts';
import { isCloned, relationsOf } from '../model/services/servicePlacement.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { o2cbStallOf, staleLocksOf } from '../model/services/staleLocks.ts';
import { uniqueNames } from '../model/values/uniqueNames.ts';
import { resourceAgentOf, workloadOf } from '../model/presets/workload.ts';
import { lossOf, requireStorage, resetOnLoss, stopFailsOnStorageLoss } from './lostStorage.ts';
import { manageIscsiTarget } from './manageIscsiTarget.ts';
import { manageLinkMonitors } from './manageLinkMonitors.ts';
import { manageLvmLocks } from './manageLvmLocks.ts';

/** The managed resources for the elements of this kind. */
export function managed(index: DesignIndex, paths: PathContext): readonly ManagedResource[] {
  const { groups, clones } = groupServices(index);
  const fixedIds = [...clones.map((clone) => clone.id), ...groups.map((group) => `p_fs_${group.name}`)];
  const unique = uniqueNames([...fixedIds, ...[...serviceIds(index).values()].map(({ id }) => id)]);
  const resources = [
    ...manageLvmLocks(index),
    ...manageLinkMonitors(index),
    ...clones.map((clone) => manageClone(clone, index, paths)),
    ...groups.flatMap((group) => [
      ...group.mounts.map((mount, at) => ({
        ...manageMount(mount, at, group, { index, paths }),
        ...identify(
          index,
          [mount],
          'resource',
          at === 0 ? `p_fs_${group.name}` : unique(`p_fs_${group.name}_${idPart(mount.path)}`),
        ),
      })),
      ...manageServices(group, paths, unique),
    ]),
  ];
  return resources.map((resource) => withLogMount(resource, resources, index));
}

/** Ties a service to the mount of its log, if that is a clone or in another group. */
function withLogMount(resource: ManagedResource, all: readonly ManagedResource[], index: DesignIndex): ManagedResource {
  const service = index.find(Service, resource.elementIds[0]);
  if (service?.logPath === undefined || resource.isAuxiliary) return resource;
  const log = mountsOfService(service, service.serverId, index).at(-1);
  const mount = log && all.find(({ elementIds }) => elementIds.includes(log.id));
  if (!mount || groupOf(service.id, index)?.mounts.includes(log)) return resource;
  const others = resource.needs.filter(({ managedId }) => managedId !== mount.id);
  return { ...resource, needs: [...others, { managedId: mount.id, action: 'start' }] };
}

/**
 * The services of a group, then auxiliary resources such as bind mounts. A cloned service is in no ordered group, so it depends on its mounts
 * explicitly.
 */
function manageServices(
  group: ServiceGroup,
  paths: PathContext,
  unique: (id: string) => string,
): readonly ManagedResource[] {
  const { index } = paths;
  const parts = group.services.map((service, at) => {
    const form = isCloned(service, index) ? ({ form: { type: 'clone', interleave: true } } as const) : undefined;
    const binds = manageBinds(service, at, group, paths).map((bind) => ({
      ...bind,
      ...form,
      ...identify(index, [service], `resource:${bind.title}`, unique(bind.id)),
    }));
    const base = manageService(service, at, group, index);
    const relations = relationsOf(service, index).flatMap(({ type, other }) => {
      const managedId = serviceResourceId(other, index);
      return managedId === undefined ? [] : [{ type, managedId }];
    });
    const own: ManagedResource = {
      ...base,
      ...form,
      ...(serviceIds(index).get(service.id) ?? { id: '' }),
      needs: [...base.needs, ...(form ? binds : []).map(({ id }): Need => ({ managedId: id, action: 'start' }))],
      ...(relations.length > 0 && { relations }),
      ...(service.preference !== undefined && { preference: service.preference }),
      ...extraOptions(service),
    };
    const whole = withLiveMigration(withRawVolumes(withStaleLocks(own, service, paths), service, paths), service);
    if (!isIscsiTarget(service, index.design.targetOs)) return { own: whole, auxiliary: binds };
    const [target, ...rest] = manageIscsiTarget(whole, service, paths, unique);
    return { own: target, auxiliary: [...binds, ...rest] };
  });
  return [...parts.map(({ own }) => own), ...parts.flatMap(({ auxiliary }) => auxiliary)];
}

function extraOptions(...elements: readonly (Mount | Service)[]): Pick<ManagedResource, 'metaOptions'> {
  const metaOptions = elements.flatMap((element) => element.metaOptions ?? []);
  return metaOptions.length > 0 ? { metaOptions } : {};
}

function manageClone({ id, identity, mounts }: ClusterMounts, index: DesignIndex, paths: PathContext): ManagedResource {
  const serverIds = [...new Set(mounts.map((mount) => mount.serverId))];
  const lossOn = lossOf(mounts[0].sourceId, paths);
  return {
    id,
    identity,
    ...filesystemOf(mounts[0], index, paths),
    operations: [...START_STOP, { name: 'monitor', interval: '20s', timeout: `${MONITOR_TIMEOUT}s`, onFail: 'fence' }],
    form: { type: 'clone', interleave: true },
    serverIds,
    prefersFirst: false,
    elementIds: mounts.map((mount) => mount.id),
    ...extraOptions(...mounts),
    ...requireStorage(lossOn, serverIds, id),
    ...(isDlmMount(mounts[0], index) ? {} : resetOnLoss(lossOn)),
  };
}

function manageMount(
  mount: Mount,
  at: number,
  group: ServiceGroup,
  { index, paths }: { readonly index: DesignIndex; readonly paths: PathContext },
): Omit<ManagedResource, 'id'> {
  const lossOn = lossOf(mount.sourceId, paths);
  const waits = group.serverIds.flatMap((serverId) => lossOn(serverId)?.longestWait ?? []);
  return {
    ...filesystemOf(mount, index, paths),
    operations: [...START_STOP, watchMount(waits)],
    form: { type: 'member', group: group.id, rank: GROUP_RANK.mount + at },
    serverIds: group.serverIds,
    prefersFirst: true,
    elementIds: [mount.id],
    ...extraOptions(mount),
    ...requireStorage(lossOn, group.serverIds),
    ...(lossOn(mount.serverId)?.isEndless === true ? stopFailsOnStorageLoss(lossOn) : {}),
  };
}

/** The seconds allowed for probing a device, in addition to any stall of its storage. */
const LOOK = 30;

/** The minimum timeout of a filesystem monitor, in seconds. The agent advises 40. */
const MONITOR_TIMEOUT = 60;

/**
 * The monitor of a Filesystem resource. The default check only tests that it is mounted, which stays true after storage loss, so remote storage
 * also gets a read test (ocf_heartbeat_Filesystem(7), OCF_CHECK_LEVEL). A write test would stop the services on a full filesystem. `waits` is how
 * long the storage can stall on each server.
 */
function watchMount(waits: readonly number[]): ManagedOperation {
  const seconds = Math.max(MONITOR_TIMEOUT, ...waits.map((wait) => wait + LOOK));
  const common = { name: 'monitor', interval: '20s', timeout: `${seconds}s`, onFail: 'restart' } as const;
  return waits.length === 0 ? common : { ...common, checkLevel: 10 };
}

const START_STOP: readonly ManagedOperation[] = [
  { name: 'start', interval: '0s', timeout: '60s' },
  { name: 'stop', interval: '0s', timeout: '60s' },
];

type FilesystemPart = Omit<ManagedResource, 'id' | 'operations' | 'form' | 'serverIds' | 'prefersFirst' | 'elementIds'>;

function filesystemOf(mount: Mount, index: DesignIndex, paths: PathContext): FilesystemPart {
  const source = paths.systemPath(mount.sourceId, mount.serverId);
  const onCluster = isClusterMount(mount, index);
  const options = [
    ...new Set([...(source?.options ?? []), ...mountOptionsOf(mount, paths.index), ...(onCluster ? ['noatime'] : [])]),
  ];
  const locks: readonly Need[] = isDlmMount(mount, index) ? [{ managedId: DLM_ID, action: 'start' }] : [];
  return {
    agent: { standard: 'ocf', provider: 'heartbeat', type: 'Filesystem' },
    parameters: {
      device: source?.device ?? '',
      directory: mount.path,
      fstype: source?.fstype ?? '',
      ...(options.length > 0 ? { options: options.join(',') } : {}),
    },
    needs: [...paths.needs(mount.sourceId), ...locks],
    title: mount.path,
  };
}

/**
 * The mounts of a service's directories. They start directly before the service and stop after it, so they never keep their
 * storage busy.
 */
function manageBinds(
  service: Service,
  at: number,
  group: ServiceGroup,
  paths: PathContext,
): readonly ManagedResource[] {
  const { index } = paths;
  const mount = dataMountOf(service, service.serverId, index);
  if (!mount || areBindsInFstab(service, mount, index)) return [];
  // kolab-saslauthd keeps its cache in the directory of kolabd, and Wallace its keyring.
  const position =
    service.role === 'kolabd' ? group.services.findIndex((one) => presetOf(one).isKolabDaemon) - 0.75 : at - 0.5;
  return dataBinds(service, mount, paths).map((bind) => ({
    ...manageService(service, at, group, index),
    ...bindResource(bind),
    // A mount that is in use cannot disappear, and the storage below it has its own monitor.
    operations: withLongerStart([...START_STOP, { ...watchMount([]), interval: '120s' }], o2cbStallOf(service, index)),
    form: { type: 'member', group: group.id, rank: GROUP_RANK.service + position },
    title: bind.directory,
    isAuxiliary: true,
  }));
}

function manageService(
  service: Service,
  at: number,
  group: ServiceGroup,
  index: DesignIndex,
): Omit<ManagedResource, 'id'> {
  const mount = dataMountOf(service, service.serverId, index);
  const clone = groupServices(index).clones.find(({ mounts }) => mount !== undefined && mounts.includes(mount));
  const preset = presetOf(service);
  const workload = workloadOf(service, index.design.targetOs);
  return {
    agent: resourceAgentOf(workload),
    parameters: workload.parameters,
    // Databases and mail servers run crash recovery when they start, which Pacemaker's default of 20 s would abort.
    operations: [
      { name: 'start', interval: '0s', timeout: '300s' },
      { name: 'stop', interval: '0s', timeout: '180s' },
      { name: 'monitor', interval: '30s', timeout: '100s' },
      ...(workload.agent !== undefined && workload.agent === preset.agent ? (preset.operations ?? []) : []),
    ],
    ...(workload.agent === undefined ? {} : { omitsOperations: true }),
    form: { type: 'member', group: group.id, rank: GROUP_RANK.service + at },
    serverIds: group.serverIds,
    prefersFirst: true,
    needs: clone ? [{ managedId: clone.id, action: 'start' }] : [],
    elementIds: [service.id],
    title: service.name,
  };
}

/** Gives the start the time to wait for the locks of a dead host. */
function withStaleLocks(resource: ManagedResource, service: Service, paths: PathContext): ManagedResource {
  const { wait } = staleLocksOf(service, paths) ?? {};
  return {
    ...resource,
    operations: withLongerStart(resource.operations, wait?.seconds ?? o2cbStallOf(service, paths.index)),
  };
}

function withLongerStart(operations: readonly ManagedOperation[], seconds: number): readonly ManagedOperation[] {
  return operations.map((operation) =>
    operation.name === 'start' ? { ...operation, timeout: `${parseInt(operation.timeout, 10) + seconds}s` } : operation,
  );
}

/**
 * Adds the dependencies of a service's raw volumes. The agent does not monitor them, so the service keeps running on a server that loses a volume,
 * but cannot start there.
 */
function withRawVolumes(resource: ManagedResource, service: Service, paths: PathContext): ManagedResource {
  const storageIds = rawStorageOf(service);
  if (storageIds.length === 0) return resource;
  const checks = storageIds.map((id) => requireStorage(lossOf(id, paths), resource.serverIds, resource.id));
  const needs = [...resource.needs, ...storageIds.flatMap((id) => paths.needs(id))];
  return {
    ...resource,
    needs: [...new Map(needs.map((need) => [`${need.action} ${need.managedId}`, need])).values()],
    eligible: (serverId, simulation, index) => {
      const answers = [resource, ...checks].flatMap((check) => check.eligible?.(serverId, simulation, index) ?? []);
      return answers.find(({ score }) => score === null) ?? answers[0] ?? { score: 0, why: '' };
    },
  };
}

/** Without a transport, libvirt uses TLS, which needs certificates (ocf_heartbeat_VirtualDomain(7), migration_transport). */
function withLiveMigration(resource: ManagedResource, service: Service): ManagedResource {
  if (!migratesLive(service) || resource.agent.type !== 'VirtualDomain') return resource;
  return {
    ...resource,
    allowsMigration: true,
    parameters: { migration_transport: 'ssh', ...resource.parameters },
  };
}
