import { buildEdit } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { addingMissing, afterAdding, forEachOf } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../model/storage/dataMount.ts';
import { Disk, Filesystem, Mount, Server, Site } from '../model/elements/index.ts';
import { storageUsersOf } from '../model/storage/rawVolumes.ts';
import { presetOf, type Role } from '../model/presets/servicePresets.ts';
import { addDisk } from './storage/disks.ts';
import { isExclusiveMount } from './servers/failoverServers.ts';
import { dropDomain, isDomainItem } from './servers/failureDomains.ts';
import { mountDisk } from './storage/mountDisk.ts';
import { addMount } from './storage/mounts.ts';
import { addNetwork, assignAddress } from './networks/networks.ts';
import { SERVICE_ITEMS } from './palette.ts';
import { serversAt } from './services/provideStorage.ts';
import { refuseSecondService } from './services/refuseSecondService.ts';
import { addServer } from './servers/servers.ts';
import { addService, newServiceName, addServerWith, mountForService } from './services/services.ts';
import { addSite, locatedPartsOf, surroundWithSite } from './servers/sites.ts';
import { addServiceOn, storageBehind } from './services/storeData.ts';
import { addOnRawVolume } from './services/volumeActions.ts';

/** The edit for dropping a palette item of this kind on `target`. Returns undefined to let other kinds decide. */
export function dropNew(item: string, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const role = SERVICE_ITEMS.get(item);
  if (role) return dropService(role, target, context);
  if (isDomainItem(item)) return dropDomain(item, target, context);
  switch (item) {
    case 'site':
    case 'rack':
      return dropSite(item, target, context);
    case 'server':
      return dropServer(target, context);
    case 'disk-os':
    case 'disk-data':
      return dropDisk(item === 'disk-os' ? 'os' : 'data', target, context);
    case 'mount':
      return dropMount(target, context);
    case 'network':
      return dropNetwork(target, context);
    default:
      return undefined;
  }
}

function dropSite(item: 'site' | 'rack', target: ElementBase | undefined, { index }: EditContext): Verdict | undefined {
  if (target && !isA(Site, target)) {
    const parts = locatedPartsOf(target, index);
    return parts.length > 0 ? surroundWithSite(item, parts, index) : undefined;
  }
  const scale = item === 'rack' ? 'rack' : target ? 'room' : 'site';
  if (target?.scale === 'rack' && scale !== 'rack')
    return refuse('A rack cannot contain a site or a room. Drop it onto a site or the background.');
  // A rack dropped on a rack goes next to it.
  const around = target?.scale === 'rack' ? index.find(Site, target.siteId) : target;
  return allow(
    around ? `Add a ${scale} in ${around.name}` : `Add a ${scale}`,
    buildEdit(index.catalog, (builder) => addSite(builder, scale, around?.id)),
  );
}

/** A network that is dropped on a server, cluster or pool gives the servers addresses in it. */
function dropNetwork(target: ElementBase | undefined, { index }: EditContext): Verdict | undefined {
  const servers = target ? locatedPartsOf(target, index).filter((part) => isA(Server, part)) : [];
  if (target && servers.length === 0) return undefined;
  return allow(
    target ? `Connect ${target.name} to a new network` : 'Add a network',
    buildEdit(index.catalog, (builder) => {
      const { id } = addNetwork(builder, 'client');
      for (const server of servers) assignAddress(builder, server.id, id);
    }),
  );
}

function dropServer(target: ElementBase | undefined, { index }: EditContext): Verdict | undefined {
  if (target && !isA(Site, target)) return undefined;
  return allow(
    target ? `Add a server in ${target.name}` : 'Add a server',
    buildEdit(index.catalog, (builder) => {
      addServer(builder, { siteId: target?.id });
    }),
  );
}

function dropDisk(
  purpose: Disk['purpose'],
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index } = context;
  const dropOn = (later: EditContext, id: ElementId): Verdict => later.drop({ new: `disk-${purpose}` }, id);
  if (!target || isA(Site, target)) {
    const label = `Add a server with ${purpose === 'os' ? 'an OS' : 'a data'} disk`;
    return afterAdding(context, { label, item: 'server', into: target }, (later, id) =>
      purpose === 'os' ? undefined : dropOn(later, id),
    );
  }
  if (!isA(Server, target)) {
    const members = purpose === 'os' || 'serverId' in target ? [] : serversAt(target, context);
    return forEachOf(members, `Add a data disk to each server of ${target.name}`, context, ({ id }, later) =>
      dropOn(later, id),
    );
  }
  const words = purpose === 'os' ? 'an OS disk' : 'a data disk';
  return allow(
    `Add ${words} to ${target.name}`,
    buildEdit(index.catalog, (builder) => {
      addDisk(builder, target.id, purpose);
    }),
  );
}

function dropMount(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (!target) return refuse('A mount must belong to a server. Drop it onto a server, or onto the storage to mount.');
  if (isA(Filesystem, target)) return mountFilesystem(target, context);
  const behind = context.representedBy(target).filter(context.isStorage);
  if (behind.length > 0) return choiceOf(behind.map(({ id }) => context.drop({ new: 'mount' }, id)));
  if (isA(Disk, target)) return mountDisk(target, context);
  if (!isA(Server, target)) return undefined;
  return allow(
    `Add a mount to ${target.name}`,
    buildEdit(index.catalog, (builder) => {
      addMount(builder, { serverId: target.id, stem: 'volume' });
    }),
  );
}

/** Mounts a filesystem on the server that has it for itself, or else on the first that reaches it. */
function mountFilesystem(filesystem: Filesystem, { index, paths }: EditContext): Verdict {
  const holder = index.by(Mount, 'sourceId', filesystem.id).find((mount) => isExclusiveMount(mount, index));
  const serverId = holder?.serverId ?? paths.reaches(filesystem.id)[0];
  const server = index.find(Server, serverId);
  if (!server) return refuse(`No server can access ${filesystem.name}. Link its storage to a server first.`);
  return allow(
    `Mount ${filesystem.name} on ${server.name}`,
    buildEdit(index.catalog, (builder) => {
      addMount(builder, { serverId: server.id, sourceId: filesystem.id, stem: filesystem.name });
    }),
  );
}

function dropService(role: Role, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index, managers } = context;
  const { name } = presetOf({ role });
  const program = { role, name: newServiceName(role, index) };
  if (!target || isA(Site, target))
    return addingMissing(
      `Add a server with ${name}`,
      buildEdit(index.catalog, (builder) => addServerWith(builder, role, target?.id)),
    );
  if (isA(Mount, target)) {
    return (
      refuseSecondService(program, candidateServersOf(target), index) ??
      allow(
        `Add ${name} in ${target.path}`,
        buildEdit(index.catalog, (builder) => {
          addService(builder, role, { serverId: target.serverId, mount: target, managers });
        }),
      )
    );
  }
  if (!isA(Server, target)) {
    const raw = choiceOf(storageBehind(target, context).map((storage) => addOnRawVolume(role, storage, context)));
    return raw ?? (role === 'iscsi' ? undefined : addServiceOn(role, target, context));
  }
  // A replicated disk that nothing uses yet is meant for the data.
  const needsMount = presetOf({ role }).dataPath.local !== '' && !mountForService(index, target.id);
  const isUnusedReplica = (disk: Disk): boolean =>
    context
      .representedBy(disk)
      .some(({ id }) => context.paths.needs(id).length > 0 && storageUsersOf(index, id).length === 0);
  const disk = needsMount ? index.by(Disk, 'serverId', target.id).find(isUnusedReplica) : undefined;
  const onDisk = disk && addServiceOn(role, disk, context);
  if (onDisk?.ok) return onDisk;
  return (
    refuseSecondService(program, [target.id], index) ??
    allow(
      `Add ${name} to ${target.name}`,
      buildEdit(index.catalog, (builder) => {
        addService(builder, role, { serverId: target.id, managers });
      }),
    )
  );
}
