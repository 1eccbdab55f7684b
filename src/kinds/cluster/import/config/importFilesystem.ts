import type { Effect } from '#core/model/defect.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import type { Primitive } from '#formats/pacemaker/pacemakerConfig.ts';
import { quoted } from '#formats/config/source.ts';
import type { Filesystem, Mount, Server } from '#kinds/common/index.ts';
import { parameterOf } from '#formats/pacemaker/agents.ts';
import type { Device } from '#kinds/common/import/config/devices.ts';
import { addMount, externalMessage, isBindMount, type MountRequest } from '#kinds/common/import/config/addMount.ts';
import type { ClusterScope } from './clusterScope.ts';
import { metaOf } from './importServices.ts';
import type { Placement } from './placeFamily.ts';
import {
  drbdUnder,
  findDevice,
  isBackingDisk,
  isBlockDevice,
  resolveDevice,
  uuidOf,
  type DeviceUser,
} from './resolveDevices.ts';
import type { Family } from './resourceGraph.ts';

/** An imported Filesystem resource. A cloned resource becomes one mount on each server. */
export interface ImportedFilesystem {
  readonly primitive: Primitive;
  readonly family: Family;
  readonly mounts: readonly Mount[];
  readonly device: Device | undefined;
}

/** Imports a Filesystem resource as a mount. Undefined if it is incomplete or a bind mount. */
export function importFilesystem(
  scope: ClusterScope,
  primitive: Primitive,
  family: Family,
  placement: Placement,
): ImportedFilesystem | undefined {
  const { draft } = scope;
  const { id, at } = primitive;
  const [source, target, fsType] = ['device', 'directory', 'fstype'].map((name) => parameterOf(primitive, name));
  if (source === undefined || target === undefined) return undefined;
  const options = (parameterOf(primitive, 'options') ?? '').split(',').filter(Boolean);
  const request: MountRequest = { source, target, fsType: fsType ?? '', options, at };
  if (isBindMount(request)) {
    draft.report(at, `${id} is a bind mount. It has no element, and is kept in the imported configuration.`, 'note');
    return undefined;
  }
  const { servers } = placement;
  const onNetwork = scope.storage.findRemote(request, servers);
  const user = { primitive, family, servers };
  const isBlock = !onNetwork && isBlockDevice(source);
  const isLocal = isBlock && isOnLocalDisks(scope, request, user);
  const device = isBlock && !isLocal ? resolveDevice(scope, source, user) : undefined;
  const filesystemOn = (below: Device): Filesystem => scope.devices.filesystem(below, request.fsType, at);
  const storage = onNetwork ?? (device && filesystemOn(device));
  // Without the lock manager among the resources, OCFS2 can only be on its own cluster stack.
  const hasDlm = scope.graph.families.some(({ primitives }) => primitives.some((one) => kindOf(one) === 'dlm'));
  if (device && fsType === 'ocfs2' && !hasDlm) draft.set(filesystemOn(device), 'clusterStack', 'o2cb', at);
  if (device) scope.storage.connect(device.storage, servers, at);
  if (isLocal) draft.report(at, `${id} is a clone, so ${quoted(source)} was assumed to be a local disk of each node.`);
  const mounts = family.clone
    ? servers.map((server) =>
        addMount(
          scope,
          request,
          [server],
          isLocal ? filesystemOn({ storage: scope.devices.disk(server, source, at) }) : storage,
        ),
      )
    : [addMount(scope, request, servers, storage)];
  for (const mount of mounts) {
    if (!placement.preference && mount.standbyIds.length > 0) draft.markUnknown(mount, 'serverId');
    draft.setOptions(mount, 'metaOptions', metaOf(scope, primitive));
  }
  const [first] = mounts;
  if (first && device) checkSameDevice(scope, request, first, servers);
  if (first && !storage && !isLocal) explainMissingDevice(scope, request, first, user);
  if (first && fsType === 'glusterfs' && source.startsWith('/dev/')) {
    draft.mistake(first, 'cluster/filesystem-device-wrong', at, {
      message: `${id} mounts the block device ${source} as glusterfs, which is a network filesystem and not GFS2.`,
      effect: { type: 'prevents-start', elementIds: mounts.map((one) => one.id) },
    });
  }
  return { primitive, family, mounts, device };
}

/** Cloning a non-cluster filesystem works only if each server has its own disk. */
function isOnLocalDisks(scope: ClusterScope, { source, fsType }: MountRequest, user: DeviceUser): boolean {
  return (
    user.family.clone !== undefined &&
    /^(?:ext[234]|xfs|btrfs|reiserfs)$/.test(fsType) &&
    !source.startsWith('/dev/drbd') &&
    drbdUnder(scope, user.family).length === 0 &&
    !findDevice(scope, source, user)
  );
}

/** Records a configuration error if lsblk shows different filesystems at the same device path. */
function checkSameDevice(
  { draft, devices }: ClusterScope,
  { source, at }: MountRequest,
  mount: Mount,
  servers: readonly Server[],
): void {
  const [first, ...rest] = servers.flatMap((server) => {
    const listed = devices.findListed(server, source);
    const uuid = listed && uuidOf(listed);
    return uuid === undefined ? [] : [{ server, uuid }];
  });
  const other = rest.find(({ uuid }) => uuid !== first?.uuid);
  if (!first || !other) return;
  draft.mistake(mount, 'cluster/filesystem-device-wrong', at, {
    message: `${source} has different filesystems on ${first.server.name} and ${other.server.name}, so the data of ${mount.path} does not fail over.`,
    effect: { type: 'strands-data', elementIds: [mount.id] },
  });
}

function explainMissingDevice(scope: ClusterScope, request: MountRequest, mount: Mount, user: DeviceUser): void {
  const { source, at } = request;
  const { draft } = scope;
  const linked = drbdUnder(scope, user.family);
  const wrong = (message: string, type: Effect): void =>
    draft.mistake(mount, 'cluster/filesystem-device-wrong', at, { message, effect: { type, elementIds: [mount.id] } });
  if (isBackingDisk(scope, source, user))
    wrong(
      `${mount.path} is mounted from ${source}, the backing disk of a DRBD resource, so its writes are not replicated.`,
      'strands-data',
    );
  else if (isBlockDevice(source) && linked.length > 0) {
    wrong(
      `${mount.path} is mounted from ${source}, which is not a device of ${linked.map(({ resource }) => resource.name).join(' or ')}.`,
      'prevents-start',
    );
  } else draft.report(at, externalMessage(request));
}
