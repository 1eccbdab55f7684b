import { inSequence } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { laterStep, afterAdding } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { candidateServersOf, dataMountOf } from '../../model/storage/dataMount.ts';
import { Disk, Service, type Mount } from '../../model/elements/index.ts';
import { mountsOf } from '../../model/storage/mountsOf.ts';
import { presetOf, type Role } from '../../model/presets/servicePresets.ts';
import { nameWithServer } from '../storage/disks.ts';
import { isExclusiveMount, clusterPeersOf } from '../servers/failoverServers.ts';
import { mountDisk } from '../storage/mountDisk.ts';
import { refuseSecondService } from './refuseSecondService.ts';
import { addService, newServiceName, putIntoMount } from './services.ts';

/** The storage that a drop on an element means: the volume for a replicated disk, the exports for a filer, or else the element itself. */
export function storageBehind(target: ElementBase, context: EditContext): readonly ElementBase[] {
  const behind = context.representedBy(target).filter(context.isStorage);
  if (behind.length > 0) return behind;
  return context.isStorage(target) && !(isA(Disk, target) && target.purpose === 'os') ? [target] : [];
}

/** Adds a service that keeps its data on the storage that `target` stands for, and mounts the storage if necessary. */
export function addServiceOn(role: Role, target: ElementBase, context: EditContext): Verdict | undefined {
  const { index, managers, paths } = context;
  const { name } = presetOf({ role });
  const program = { role, name: newServiceName(role, index) };
  const verdicts = storageBehind(target, context).flatMap((storage) => {
    const serverIds = serversFor(target, storage, context);
    if (serverIds.length === 0) {
      const label = `Add a server with ${name} that keeps its data on ${storage.name}`;
      return afterAdding(context, { label, item: `service-${role}` }, (later, serverId) =>
        later.link(later.index.by(Service, 'serverId', serverId)[0]?.id ?? '', storage.id),
      );
    }
    return serverIds.map((serverId) => {
      const known = mountOn(serverId, storage, context);
      const others = known
        ? candidateServersOf(known)
        : paths.needs(storage.id).length > 0
          ? paths.reaches(storage.id)
          : [];
      return (
        refuseSecondService(program, [serverId, ...others], index) ??
        withMount({ storage, serverId }, context, {
          label: `Add ${name} on ${formatName(index, serverId)} with its data on ${storage.name}`,
          use: (builder, mount) => addService(builder, role, { serverId, mount, managers }),
        })
      );
    });
  });
  return verdicts.find(({ ok }) => ok) ?? verdicts[0];
}

/** The edit for dropping a service on storage. Unlike a link, it takes the service to a server that can mount the storage. */
export function moveServiceOnto(service: Service, target: ElementBase, context: EditContext): Verdict | undefined {
  return choiceOf(
    storageBehind(target, context).map((storage) => {
      const isFree = !('serverId' in target) && exclusiveMountOf(storage, context) === undefined;
      const [serverId = service.serverId] = isFree ? [] : serversFor(target, storage, context);
      return storeOn(service, { storage, serverId }, context);
    }),
  );
}

/** The edit for linking a service to storage. The service stays on its server, which mounts the storage if it does not yet. */
export function linkServiceTo(service: Service, storage: ElementBase, context: EditContext): Verdict {
  const { index } = context;
  const taken = exclusiveMountOf(storage, context);
  if (taken && taken.serverId !== service.serverId) {
    const [there, here] = [formatName(index, taken.serverId), formatName(index, service.serverId)];
    return refuse(
      `${storage.name} is mounted on ${there}, but ${service.name} runs on ${here}. To move it to ${there}, drag ${service.name} itself onto the storage.`,
    );
  }
  return storeOn(service, { storage, serverId: service.serverId }, context);
}

/** Puts the data of a service into a mount, and the service on the mount's server. */
export function storeInMount(service: Service, mount: Mount, { index, managers }: EditContext): Verdict {
  if (dataMountOf(service, service.serverId, index)?.id === mount.id)
    return refuse(`${service.name} already stores its data in ${mount.name}.`);
  return (
    refuseSecondService(service, [mount.serverId], index) ??
    allow(
      mount.serverId === service.serverId
        ? `Store the data of ${service.name} in ${mount.name}`
        : `Move ${service.name} to ${nameWithServer(index, mount)}`,
      buildEdit(index.catalog, (builder) => putIntoMount(builder, service, mount, managers)),
    )
  );
}

interface Place {
  readonly storage: ElementBase;
  readonly serverId: ElementId;
}

function storeOn(service: Service, place: Place, context: EditContext): Verdict {
  const { index, managers } = context;
  const { storage, serverId } = place;
  const known = mountOn(serverId, storage, context);
  if (known) return storeInMount(service, known, context);
  const server = formatName(index, serverId);
  return (
    refuseSecondService(service, [serverId], index) ??
    withMount(place, context, {
      label:
        serverId === service.serverId
          ? `Mount ${storage.name} on ${server} for the data of ${service.name}`
          : `Move ${service.name} to ${server} with its data on ${storage.name}`,
      use: (builder, mount) => putIntoMount(builder, service, mount, managers),
    })
  );
}

/** An edit that uses the mount of storage on a server, after adding that mount if there is none. */
function withMount(
  { storage, serverId }: Place,
  context: EditContext,
  { label, use }: { readonly label: string; use(builder: EditBuilder, mount: Mount): void },
): Verdict {
  const mounting = mountOn(serverId, storage, context) ? undefined : mountVerdict({ storage, serverId }, context);
  if (mounting?.ok === false) return mounting;
  const using = buildEdit(context.index.catalog, (builder) => {
    const mount = mountOn(serverId, storage, builder);
    if (mount) use(builder, mount);
  });
  // The other nodes of the cluster get access too, so that the service can fail over.
  const sharing = clusterPeersOf(serverId, context.managers).map((peerId) =>
    laterStep(context, (later) => (isA(Disk, storage) ? undefined : later.drop({ move: storage.id }, peerId))),
  );
  return allow(label, inSequence(mounting ? [mounting.edit, ...sharing, using] : [using]));
}

function mountVerdict({ storage, serverId }: Place, context: EditContext): Verdict {
  if (!isA(Disk, storage)) return context.drop({ move: storage.id }, serverId);
  if (storage.serverId === serverId) return mountDisk(storage, context);
  return refuse(
    `${formatName(context.index, serverId)} cannot access ${nameWithServer(context.index, storage)}. Use one of its own disks, or replicate that disk to it first.`,
  );
}

function mountOn(serverId: ElementId, storage: ElementBase, { index }: Pick<EditContext, 'index'>): Mount | undefined {
  return mountsOf(index, storage.id).find((mount) => mount.serverId === serverId);
}

function exclusiveMountOf(storage: ElementBase, { index }: EditContext): Mount | undefined {
  return mountsOf(index, storage.id).find((mount) => isExclusiveMount(mount, index));
}

/** The servers that could run a service that is dropped on `target`, the most likely first. */
function serversFor(target: ElementBase, storage: ElementBase, context: EditContext): readonly ElementId[] {
  const taken = exclusiveMountOf(storage, context);
  if (taken) return [taken.serverId];
  const own = fieldValue(target, 'serverId');
  if (typeof own === 'string') return [own];
  const mounting = mountsOf(context.index, storage.id).map(({ serverId }) => serverId);
  return mounting.length > 0 ? mounting : context.paths.reaches(storage.id);
}
