import { buildEdit } from '#core/edits/editBuilder.ts';
import { diskNameSeries } from '#core/edits/nextValue.ts';
import { allow, refuse, type Verdict, choiceOf } from '#core/edits/verdict.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { dataMountOf } from '../model/storage/dataMount.ts';
import { Box, Disk, FailureDomain, Mount, Server, Service, Site } from '../model/elements/index.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { describeUser, nameWithServer, userOf } from './storage/disks.ts';
import { addDomainDependency, canDependOnDomain, moveDomain } from './servers/failureDomains.ts';
import { servicesOf, setPreferredServer, refuseTakenPath } from './storage/mounts.ts';
import { refuseAccess } from './services/linkStandby.ts';
import { refuseSecondService } from './services/refuseSecondService.ts';
import { moveMembersTo } from './servers/sites.ts';
import { moveServiceOnto, storageBehind, storeInMount } from './services/storeData.ts';

/** The edit for dropping an existing element on `target`. Returns undefined to let other kinds decide. */
export function dropMoved(
  moved: ElementBase,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  if (isA(FailureDomain, moved)) return moveDomain(moved, target, context);
  if (isA(FailureDomain, target) && canDependOnDomain(moved, context.index))
    return addDomainDependency(moved, target, context);
  if (isA(Server, moved) || isA(Site, moved) || isA(Box, moved)) return moveToSite(moved, target, context);
  if (isA(Disk, moved)) return moveDisk(moved, target, context);
  if (isA(Mount, moved)) return moveMount(moved, target, context);
  if (isA(Service, moved)) return moveService(moved, target, context);
  return isA(Site, target) ? moveMembersTo(moved, target, context.index) : undefined;
}

function moveToSite(
  moved: Server | Site | Box,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index, containerOf } = context;
  if (target === undefined) {
    const site = index.find(Site, containerOf(moved.id));
    return (
      site &&
      allow(
        `Remove ${moved.name} from ${site.name}`,
        buildEdit(index.catalog, (builder) => builder.patch<Server | Site | Box>(moved, { siteId: undefined })),
      )
    );
  }
  if (!isA(Site, target)) return undefined;
  if (target.id === moved.id || isInside(target, moved.id, context))
    return refuse(`${target.name} is located inside ${moved.name}.`);
  if (moved.siteId === target.id) return refuse(`${moved.name} is already in ${target.name}.`);
  return allow(
    `Move ${moved.name} to ${target.name}`,
    buildEdit(index.catalog, (builder) => builder.patch<Server | Site | Box>(moved, { siteId: target.id })),
  );
}

function isInside(site: Site, outerId: ElementId, { index }: EditContext): boolean {
  const seen = new Set<ElementId>();
  for (let at: Site | undefined = site; at && !seen.has(at.id); at = index.find(Site, at.siteId)) {
    if (at.siteId === outerId) return true;
    seen.add(at.id);
  }
  return false;
}

function moveDisk(disk: Disk, target: ElementBase | undefined, { index, link }: EditContext): Verdict | undefined {
  if (target && !isA(Server, target)) return undefined;
  if (target?.id === disk.serverId) return refuse(`${disk.name} is already in ${target.name}.`);
  const user = userOf(index, disk.id);
  if (user) {
    const linking = target && link(disk.id, target.id);
    const advice = linking?.ok
      ? `To use it on ${target?.name} too, link it to that server.`
      : 'To move the disk, delete that element first.';
    return refuse(`${nameWithServer(index, disk)} is in use by ${describeUser(index, user)}. ${advice}`);
  }
  if (!target) return refuse('A disk must belong to a server. Drop it onto a server.');
  return allow(
    `Move ${disk.name} to ${target.name}`,
    buildEdit(index.catalog, (builder) => {
      const devices = builder.index.by(Disk, 'serverId', target.id).map((other) => other.device);
      builder.patch(disk, {
        serverId: target.id,
        ...(devices.includes(disk.device) ? { device: nextFree(disk.device, devices) } : {}),
      });
    }),
  );
}

/** A device name that is not in `taken`: /dev/vdb becomes /dev/vdc, and other names get a number. */
function nextFree(device: string, taken: readonly string[]): string {
  const lettered = diskNameSeries(device)?.find((candidate) => !taken.includes(candidate));
  if (lettered !== undefined) return lettered;
  let at = 2;
  while (taken.includes(`${device}-${at}`)) at += 1;
  return `${device}-${at}`;
}

function moveMount(mount: Mount, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (!target) return refuse('A mount must belong to a server. Drop it onto a server.');
  if (!isA(Server, target)) {
    const isSource = mount.sourceId === undefined && storageBehind(target, context).length > 0;
    return isSource ? context.link(mount.id, target.id) : undefined;
  }
  if (target.id === mount.serverId) return refuse(`${mount.name} is already on ${target.name}.`);
  return (
    refuseAccess(mount, target, context) ??
    refuseTakenPath(mount, target, index) ??
    allow(
      `Move ${mount.name} to ${target.name}`,
      buildEdit(index.catalog, (builder) => {
        if (mount.standbyIds.includes(target.id)) return setPreferredServer(builder, mount, target.id);
        const services = servicesOf(builder.index, mount);
        builder.patch(mount, { serverId: target.id });
        for (const service of services) {
          builder.patch(service, {
            serverId: target.id,
            standbyIds: service.standbyIds.filter((id) => id !== target.id),
          });
        }
      }),
    )
  );
}

function moveService(service: Service, target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (!target)
    return refuse('A service must run on a server. Drop it onto a server, or onto the storage for its data.');
  if (isA(Mount, target)) return storeInMount(service, target, context);
  if (!isA(Server, target))
    return presetOf(service).usesRawVolumes ? undefined : moveServiceOnto(service, target, context);
  const holder = dataMountOf(service, service.serverId, index);
  if (target.id === service.serverId) return refuse(`${service.name} already runs on ${target.name}.`);
  if (holder && holder.standbyIds.length > 0) {
    if (holder.standbyIds.includes(target.id)) {
      return refuse(
        `${service.name} is colocated with ${holder.name}, which contains its data. Move the mount to ${target.name} instead.`,
      );
    }
    return (
      choiceOf(index.by(Mount, 'serverId', target.id).map((mount) => storeInMount(service, mount, context))) ??
      refuseAccess(holder, target, context) ??
      refuse(
        `${holder.name} contains the data of ${service.name}, and cannot fail over to ${target.name}. Link the mount to ${target.name} first.`,
      )
    );
  }
  const second = refuseSecondService(service, [target.id], index);
  if (second) return second;
  return allow(
    `Move ${service.name} to ${target.name}`,
    buildEdit(index.catalog, (builder) => {
      const standbyIds = service.standbyIds.map((id) => (id === target.id ? service.serverId : id));
      builder.patch(service, { serverId: target.id, standbyIds });
    }),
  );
}
