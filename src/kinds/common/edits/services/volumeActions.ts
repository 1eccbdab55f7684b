import { firstUnclaimed } from '#core/claims/allocate.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { firstFree } from '#core/edits/unused.ts';
import { allow, refuse, type Action, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { slugOf } from '#core/model/slug.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { Disk, Filesystem, Mount, Service } from '../../model/elements/index.ts';
import { lunsOf } from '../../model/services/iscsiTarget.ts';
import { logicalVolumesOn } from '../../model/storage/logicalVolumes.ts';
import { VOLUME_GROUPS } from '../../model/namespaces.ts';
import { rawStorageOf, rawUsersOf, storageUsersOf } from '../../model/storage/rawVolumes.ts';
import { presetOf, type Role } from '../../model/presets/servicePresets.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';
import { workloadOf } from '../../model/presets/workload.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { describeUser, userOf } from '../storage/disks.ts';
import { addMount } from '../storage/mounts.ts';
import { newServiceName } from './services.ts';

/** Menu actions for a block device that can hold a volume group: add a logical volume, or a service on a raw volume. */
export function volumeActions(storage: ElementBase, context: EditContext): Action[] {
  const { index } = context;
  if (!canHaveVolumeGroup(storage, index)) return [];
  const [filesystem] = index.by(Filesystem, 'backingId', storage.id);
  const actions: Action[] = [];
  if (filesystem) {
    const edit = buildEdit(index.catalog, (builder) => addFilesystemLike(builder, filesystem, storage));
    actions.push({ id: 'add-logical-volume', label: 'Add a logical volume with a filesystem', edit });
  }
  for (const { role, id, label } of RAW_USERS) {
    const verdict = addOnRawVolume(role, storage, context);
    if (verdict?.ok) actions.push({ id, label, edit: verdict.edit });
  }
  return actions;
}

const RAW_USERS = [
  { role: 'guest', id: 'add-guest', label: 'Add a virtual machine on a raw volume' },
  { role: 'iscsi', id: 'add-iscsi-target', label: 'Export with a new iSCSI target' },
] as const;

/** Adds a service with a raw volume on a block device. Undefined for other software and elements. */
export function addOnRawVolume(role: Role, storage: ElementBase, { index, paths }: EditContext): Verdict | undefined {
  const { name, usesRawVolumes } = presetOf({ role });
  if (!usesRawVolumes || !canHaveVolumeGroup(storage, index)) return undefined;
  const [user] = storageUsersOf(index, storage.id);
  const [serverId, ...standbyIds] =
    user && user.standbyIds.length > 0 ? candidateServersOf(user) : paths.reaches(storage.id);
  if (serverId === undefined) return refuse(`No server can access ${storage.name}.`);
  const why = whyTaken(storage, index);
  if (why !== undefined) return refuse(why);
  return allow(
    `Add ${name} on ${storage.name}`,
    buildEdit(index.catalog, (builder) => {
      const service = builder.add(Service, newServiceName(role, index), { serverId, standbyIds, role, dataPath: '' });
      addRawVolume(builder, service, storage);
    }),
  );
}

/** The edit for connecting a VM guest or iSCSI target to a block device: it gets a raw volume there. Undefined for other elements. */
export function linkRawVolume(
  service: Service,
  storage: ElementBase,
  { index, paths }: EditContext,
): Verdict | undefined {
  if (!presetOf(service).usesRawVolumes || !(isA(Disk, storage) || canHaveVolumeGroup(storage, index)))
    return undefined;
  if (rawStorageOf(service).includes(storage.id)) return refuse(`${service.name} already uses ${storage.name}.`);
  const why = whyTaken(storage, index);
  if (why !== undefined) return refuse(why);
  const reached = paths.reaches(storage.id);
  if (!reached.includes(service.serverId)) {
    return refuse(`${index.get(service.serverId)?.name ?? 'The server'} cannot access ${storage.name}.`);
  }
  const isFirst = service.dataPath === '' && rawStorageOf(service).length === 0;
  return allow(
    `Give ${service.name} a raw volume on ${storage.name}`,
    buildEdit(index.catalog, (builder) => {
      if (isFirst) builder.patch(service, { standbyIds: reached.filter((id) => id !== service.serverId) });
      addRawVolume(builder, service, storage);
    }),
  );
}

function canHaveVolumeGroup({ type }: ElementBase, index: DesignIndex): boolean {
  return index.catalog.get(type)?.fields['volumeGroup'] !== undefined;
}

/** Why nothing else can be stored on the device, if so. Filesystems and raw volumes can share a device through a volume group. */
function whyTaken(storage: ElementBase, index: DesignIndex): string | undefined {
  if (isA(Disk, storage) && storage.purpose === 'os') return `${storage.name} contains the operating system.`;
  const user = userOf(index, storage.id);
  const isDivisible = canHaveVolumeGroup(storage, index) && (isA(Filesystem, user) || isA(Service, user));
  return user && !isDivisible ? `${storage.name} is in use by ${describeUser(index, user)}.` : undefined;
}

function addRawVolume(builder: EditBuilder, service: Service, storage: ElementBase): void {
  const isDivided = volumeGroupOn(storage) !== '' || userOf(builder.index, storage.id) !== undefined;
  const volume = isDivided ? { logicalVolume: prepareVolume(builder, storage, slugOf(service.name)) } : {};
  const luns = lunsOf(service);
  // Initiators identify a disk by IQN and LUN, so neither may change when the service is renamed or another volume is removed.
  const isTarget = service.role === 'iscsi';
  const lun = isTarget ? { lun: [...luns.keys(), luns.length].find((number) => !luns.includes(number)) } : {};
  if (isTarget) builder.patch(service, { iqn: workloadOf(service, builder.index.design.targetOs).parameters['iqn'] });
  builder.patch(service, { rawVolumes: [...(service.rawVolumes ?? []), { storageId: storage.id, ...volume, ...lun }] });
}

/** Adds a filesystem on a new logical volume of `storage`, mounted on the same servers as `model`. */
function addFilesystemLike(builder: EditBuilder, model: Filesystem, storage: ElementBase): void {
  const logicalVolume = prepareVolume(builder, storage, filesystemVolumeName(builder.index, storage.id));
  const { id } = builder.add(Filesystem, model.name, { backingId: storage.id, fsType: model.fsType, logicalVolume });
  for (const { serverId, standbyIds } of builder.index.by(Mount, 'sourceId', model.id)) {
    addMount(builder, { sourceId: id, serverId, standbyIds, stem: logicalVolume });
  }
}

/** "volume", then "vol02", "vol03". No name begins with another, because the Filesystem agent would confuse their devices. */
function filesystemVolumeName(index: DesignIndex, storageId: ElementId): string {
  return firstFree(
    logicalVolumesOn(storageId, index).map(({ name }) => name),
    (at) => (at === 0 ? 'volume' : `vol${String(at + 1).padStart(2, '0')}`),
  );
}

/** Creates the volume group if there is none, and returns an unused volume name. */
function prepareVolume(builder: EditBuilder, storage: ElementBase, stem: string): string {
  const isNewGroup = volumeGroupOn(storage) === '';
  if (isNewGroup) {
    const group = `vg_${slugOf(storage.name).replaceAll('-', '_')}`;
    const volumeGroup = firstUnclaimed(builder.index, { namespace: VOLUME_GROUPS }, (at) =>
      at === 0 ? group : `${group}${at + 1}`,
    );
    builder.patch<ElementBase & { readonly volumeGroup?: string }>(storage, { volumeGroup });
  }
  pinNames(builder, storage.id, isNewGroup);
  return unused(
    stem,
    logicalVolumesOn(storage.id, builder.index).map(({ name }) => name),
  );
}

/** Stores the default logical volume names explicitly, so that later edits of the volume group do not change them. In a new group, a raw volume is named after its service. */
function pinNames(builder: EditBuilder, storageId: ElementId, isNewGroup: boolean): void {
  const volumes = logicalVolumesOn(storageId, builder.index);
  for (const filesystem of builder.index.by(Filesystem, 'backingId', storageId)) {
    const volume = volumes.find(({ ownerId }) => ownerId === filesystem.id);
    if (volume) builder.patch(filesystem, { logicalVolume: volume.name });
  }
  for (const service of rawUsersOf(builder.index, storageId)) {
    const rawVolumes = (service.rawVolumes ?? []).map((raw, row) => {
      const volume = volumes.find((one) => one.ownerId === service.id && one.row === row);
      if (!volume) return raw;
      return { ...raw, logicalVolume: raw.logicalVolume ?? (isNewGroup ? slugOf(service.name) : volume.name) };
    });
    builder.patch(service, { rawVolumes });
  }
}

function unused(stem: string, taken: readonly string[]): string {
  let name = stem;
  for (let count = 2; taken.includes(name); count += 1) name = `${stem}${count}`;
  return name;
}
