import type { Primitive } from '../../../../formats/pacemaker/pacemakerConfig.ts';
import { quoted } from '../../../../formats/config/source.ts';
import type { Mount, Server } from '../../../common/index.ts';
import { kindOf, parameterOf } from '../../../../formats/pacemaker/agents.ts';
import { logicalVolumeAt, type Device } from '../../../common/import/config/devices.ts';
import type { ReplicatedResource } from '../../../common/import/config/storageProviders.ts';
import { addMount, isBindMount, type MountRequest } from '../../../common/import/config/addMount.ts';
import type { ClusterScope } from './clusterScope.ts';
import { metaOf } from './importServices.ts';
import type { Placement } from './placeFamily.ts';
import { linksFrom, type Family } from './resourceGraph.ts';

/** A Filesystem resource in the draft. A clone has one mount on each server. */
export interface ImportedFilesystem {
  readonly primitive: Primitive;
  readonly family: Family;
  readonly mounts: readonly Mount[];
  readonly device: Device | undefined;
}

/** The DRBD resources that a family is colocated with. */
export function drbdUnder({ drbd }: ClusterScope, family: Family): readonly ReplicatedResource[] {
  return [...new Set(linksFrom(family).flatMap(({ clone }) => drbd.get(clone) ?? []))];
}

/** Imports a Filesystem resource as a mount. Undefined if it is incomplete or a bind mount. */
export function importFilesystem(
  scope: ClusterScope,
  primitive: Primitive,
  family: Family,
  placement: Placement,
): ImportedFilesystem | undefined {
  const { draft, cluster } = scope;
  const { id, at } = primitive;
  const [source, target, fsType] = ['device', 'directory', 'fstype'].map((name) => parameterOf(primitive, name));
  const missing = ['device', 'directory', 'fstype'].find((name) => parameterOf(primitive, name) === undefined);
  if (missing !== undefined)
    draft.mistake(cluster, 'cluster/agent-parameter-missing', at, `${id} lacks the required parameter ${missing}.`);
  if (source === undefined || target === undefined) return undefined;
  const options = (parameterOf(primitive, 'options') ?? '').split(',').filter(Boolean);
  const request: MountRequest = { source, target, fsType: fsType ?? '', options, at };
  if (isBindMount(request)) {
    draft.report(at, `${id} is a bind mount and was not imported.`);
    return undefined;
  }
  const { servers } = placement;
  const onNetwork = scope.storage.findRemote(request, servers);
  const device = onNetwork ? undefined : findDevice(scope, request, family, servers);
  const storage = onNetwork ?? (device && scope.devices.filesystem(device, request.fsType, at));
  if (device) scope.storage.connect(device.storage, servers, at);
  const mounts = (family.clone ? servers.map((server) => [server]) : [servers]).map((own) =>
    addMount(scope, request, own, storage),
  );
  for (const mount of mounts) {
    if (!placement.preference && mount.standbyIds.length > 0) draft.markUnknown(mount, 'serverId');
    draft.setOptions(mount, 'metaOptions', metaOf(scope, primitive));
  }
  for (const one of primitive.parameters) {
    if (!/^(?:device|directory|fstype|options)$/.test(one.name))
      draft.report(one.at, `The parameter ${quoted(one.name)} of ${id} was not imported.`);
  }
  const [first] = mounts;
  if (first && !storage) explainMissingDevice(scope, request, { mount: first, family, servers });
  if (first && fsType === 'glusterfs' && source.startsWith('/dev/')) {
    draft.mistake(
      first,
      'cluster/filesystem-device-wrong',
      at,
      `${id} mounts the block device ${source} as glusterfs, which is a network filesystem and not GFS2.`,
    );
  }
  return { primitive, family, mounts, device };
}

function findDevice(
  scope: ClusterScope,
  { source, at }: MountRequest,
  family: Family,
  servers: readonly Server[],
): Device | undefined {
  const { devices, draft } = scope;
  const known = servers.map((server) => devices.findShared(server, source, at)).find(Boolean);
  if (known) return known;
  const linked = drbdUnder(scope, family);
  const undefinedOnes = linked.filter(({ isDefined }) => !isDefined);
  if (source.startsWith('/dev/drbd')) {
    const owner =
      undefinedOnes.find(({ resource }) => source.split('/')[4] === resource.resourceName) ??
      undefinedOnes.find(({ volumes }) => volumes.length === 0) ??
      undefinedOnes[0];
    return owner && { storage: owner.addVolume(source, at) };
  }
  // Without lsblk, a volume group is on the only DRBD volume that it is colocated with.
  const logical = logicalVolumeAt(source);
  const [only] = linked;
  if (
    !logical ||
    !only ||
    linked.length > 1 ||
    only.volumes.length > 1 ||
    servers.some((server) => devices.findDisk(server, source))
  )
    return undefined;
  const isActivated = [family, ...linksFrom(family).map(({ clone }) => clone)].some(({ primitives }) =>
    primitives.some((one) => kindOf(one) === 'volume-group'),
  );
  const volume = isActivated ? (only.volumes[0] ?? only.addVolume('', at)) : undefined;
  if (!volume || volume.volumeGroup !== undefined) return undefined;
  devices.setVolumeGroup(volume, scope.servers, logical.group, at);
  draft.report(
    at,
    `The volume group ${logical.group} was assumed to be on ${volume.name}, with which it is colocated.`,
  );
  return { storage: volume, logicalVolume: logical.volume };
}

function explainMissingDevice(
  scope: ClusterScope,
  { source, at }: MountRequest,
  { mount, family, servers }: { readonly mount: Mount; readonly family: Family; readonly servers: readonly Server[] },
): void {
  const { draft, devices } = scope;
  const linked = drbdUnder(scope, family);
  const isBacking = (server: Server): boolean => {
    const disk = devices.findDisk(server, source);
    return linked.some(({ replicas }) =>
      replicas.some(({ replica }) => replica.disks.some(({ backingId }) => backingId === disk?.id)),
    );
  };
  const wrong = (message: string): void => draft.mistake(mount, 'cluster/filesystem-device-wrong', at, message);
  if (servers.some(isBacking))
    wrong(
      `${mount.path} is mounted from ${source}, the backing disk of a DRBD resource, so its writes are not replicated.`,
    );
  else if (source.startsWith('/dev/drbd') && linked.length > 0) {
    wrong(
      `${mount.path} is mounted from ${source}, which is not a device of ${linked.map(({ resource }) => resource.name).join(' or ')}.`,
    );
  } else
    draft.report(
      at,
      `No given file describes ${quoted(source)}, so ${mount.path} has no source. Add the DRBD files or the output of lsblk -J and multipath -ll.`,
    );
}
