import { inSequence } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, refuse, type Verdict } from '#core/edits/verdict.ts';
import { isA } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, dataMountOf, isFloating } from '../../model/storage/dataMount.ts';
import { Disk, Filesystem, Mount, type Server, type Service } from '../../model/elements/index.ts';
import { rawStorageOf } from '../../model/storage/rawVolumes.ts';
import { isStateless } from '../../model/presets/workload.ts';
import { clusterPeersOf, isExclusiveMount } from '../servers/failoverServers.ts';
import { nameWithServer } from '../storage/disks.ts';
import { addMountStandby } from '../storage/mounts.ts';
import { refuseOtherCluster } from '../servers/refuseOtherCluster.ts';
import { refuseSecondService } from './refuseSecondService.ts';
import { refuseStandby } from './refuseStandby.ts';

/** The edit for linking a mount to another server. Shared storage is mounted there too; otherwise the server becomes a standby. */
export function linkMountToServer(mount: Mount, server: Server, context: EditContext): Verdict | undefined {
  const { index } = context;
  const standby = addStandbyToMount(mount, server, context);
  const isKnown = mount.serverId === server.id || mount.standbyIds.includes(server.id);
  if (isKnown || mount.sourceId === undefined) return standby;
  const storageId = index.find(Filesystem, mount.sourceId)?.backingId ?? mount.sourceId;
  if (isExclusiveMount(mount, index) || isFloating(mount)) {
    // The server first gets a replica or a mapping, and with it becomes a standby.
    const access =
      standby.ok || context.containerOf(storageId) === mount.serverId ? undefined : context.link(storageId, server.id);
    return access?.ok === true ? (access.choices?.[0] ?? access) : standby;
  }
  return context.drop({ move: storageId }, server.id);
}

/** Refuses a server that cannot access the storage of a mount, with the step that gives it access or the reason why none does. */
export function refuseAccess(mount: Mount, server: Server, context: EditContext): Verdict | undefined {
  const { index, paths, managers, link } = context;
  const reach = mount.sourceId === undefined ? [] : paths.reaches(mount.sourceId);
  const storage = index.get(index.find(Filesystem, mount.sourceId)?.backingId ?? mount.sourceId);
  if (!storage || reach.length === 0 || reach.includes(server.id)) return undefined;
  const name = isA(Disk, storage) ? nameWithServer(index, storage) : storage.name;
  const access = link(storage.id, server.id);
  const peerIds = clusterPeersOf(mount.serverId, managers);
  const adviseStep = (): string => {
    if (isA(Disk, storage)) return `Link that disk to ${server.name} first.`;
    if (!isExclusiveMount(mount, index) && !isFloating(mount))
      return `To mount it there too, link the mount to ${server.name}.`;
    return peerIds.length > 0 && !peerIds.includes(server.id)
      ? `Choose a node of the cluster of ${formatName(index, mount.serverId)}.`
      : `Link the mount to ${server.name} first.`;
  };
  return refuse(
    `${server.name} cannot access ${name}, which stores ${mount.name}. ${access.ok ? adviseStep() : access.why}`,
  );
}

export function addStandbyToMount(mount: Mount, server: Server, context: EditContext): Verdict {
  const { index } = context;
  if (mount.serverId === server.id) return refuse(`${server.name} is already the preferred server of ${mount.name}.`);
  if (mount.standbyIds.includes(server.id)) return refuse(`${mount.name} can already fail over to ${server.name}.`);
  return (
    refuseAccess(mount, server, context) ??
    refuseOtherCluster(server.id, candidateServersOf(mount), index) ??
    refuseStandby([mount], server, index) ??
    allow(
      `Allow ${mount.name} to fail over to ${server.name}`,
      buildEdit(index.catalog, (builder) => addMountStandby(builder, mount, server.id)),
    )
  );
}

/** Makes a server a standby for a service, and mounts the storage with the service's data there if necessary. */
export function addStandbyToService(service: Service, server: Server, context: EditContext): Verdict | undefined {
  const { index, managers, paths } = context;
  if (server.id === service.serverId) return refuse(`${service.name} already runs on ${server.name}.`);
  if (service.standbyIds.includes(server.id)) return refuse(`${service.name} can already fail over to ${server.name}.`);
  const second = refuseSecondService(service, [server.id], index);
  if (second) return second;
  const holder = dataMountOf(service, service.serverId, index);
  const label = `Allow ${service.name} to fail over to ${server.name}`;
  const add = buildEdit(index.catalog, (builder) =>
    builder.patch(service, { standbyIds: [...service.standbyIds, server.id] }),
  );
  if (holder?.standbyIds.includes(server.id)) return allow(label, add);
  if (holder && (isExclusiveMount(holder, index) || isFloating(holder)))
    return linkMountToServer(holder, server, context);
  if (!clusterPeersOf(service.serverId, managers).includes(server.id)) {
    if (service.role === 'iscsi') {
      return refuse(
        `The initiators of an iSCSI target are not drawn. To let ${server.name} log in, enter its IQN in “Allowed initiators” of ${service.name}.`,
      );
    }
    return refuse(
      `${service.name} can fail over only within a cluster. Put ${formatName(index, service.serverId)} and ${server.name} into one, or drag ${service.name} itself to move it.`,
    );
  }
  if (holder?.sourceId === undefined) {
    const apart = rawStorageOf(service).find((id) => !paths.reaches(id).includes(server.id));
    if (apart === undefined && isStateless(service)) return allow(label, add);
    const step =
      apart === undefined
        ? `${service.name} to replicated or shared storage`
        : `${formatName(index, apart)} to ${server.name}`;
    return refuse(`${server.name} cannot access the data of ${service.name}. Link ${step} first.`);
  }
  const twins = index.by(Mount, 'sourceId', holder.sourceId);
  if (twins.some((twin) => twin.path === holder.path && twin.serverId === server.id)) return allow(label, add);
  const mounting = linkMountToServer(holder, server, context);
  return mounting?.ok === true ? allow(label, inSequence([mounting.edit, add])) : mounting;
}
