import { choiceOf, refuse, type Verdict } from '#core/edits/verdict.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { afterAdding, forEachOf } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { membersOf } from '../../model/services/dependencies.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Site } from '../../model/elements/places.ts';
import { Server } from '../../model/elements/server.ts';
import { Service } from '../../model/elements/service.ts';
import { Tier } from '../../model/elements/tier.ts';
import { mountsOf } from '../../model/storage/mountsOf.ts';
import { isExclusiveMount } from '../servers/failoverServers.ts';
import { locatedPartsOf } from '../servers/sites.ts';

/** The servers that a drop on an element means: the server itself, that of a mount or service, or the members of a cluster, pool or tier. */
export function serversAt(target: ElementBase, { index, managers }: EditContext): readonly Server[] {
  const users = isA(Tier, target) ? membersOf(target, index) : [target];
  const ids =
    managers.find(({ elementId }) => elementId === target.id)?.serverIds ??
    users.flatMap((one) =>
      isA(Service, one) || isA(Mount, one) ? one.serverId : locatedPartsOf(one, index).map(({ id }) => id),
    );
  return [...new Set(ids)].flatMap((id) => index.find(Server, id) ?? []);
}

/** Gives shared storage to what it was dropped on. A tier or service keeps its data there, and servers mount it. */
export function provideStorage(storageId: ElementId, target: ElementBase, context: EditContext): Verdict | undefined {
  if (isA(Tier, target) || isA(Service, target) || isA(Mount, target)) return context.link(target.id, storageId);
  return forEachOf(serversAt(target, context), '', context, ({ id }, later) => later.drop({ move: storageId }, id));
}

interface SharedItem {
  /** The palette items of the storage and of the device that holds it, each with its name in a sentence. */
  readonly storage: readonly [item: string, name: string];
  readonly device: readonly [item: string, name: string];
  readonly devices: readonly ElementBase[];
}

/** Drops a LUN or an export outside a device. It gets the device that it lacks, and serves what it is dropped on. */
export function dropSharedStorage(
  { storage: [item, name], device, devices }: SharedItem,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const site = isA(Site, target) ? target : undefined;
  const user = site ? undefined : target;
  if (user && serversAt(user, context).length === 0) return undefined;
  const purpose = user ? ` for ${user.name}` : '';
  const addTo = (into: ElementBase | undefined, now: EditContext): Verdict =>
    user
      ? afterAdding(now, { label: `Add ${name} to ${into?.name}${purpose}`, item, into }, (later, id) =>
          provideStorage(id, user, later),
        )
      : now.drop({ new: item }, into?.id);
  const near = devices.filter(({ id }) => !site || ancestorsOf(context.index, id).includes(site));
  return (
    choiceOf(near.map((one) => addTo(one, context))) ??
    afterAdding(
      context,
      { label: `Add ${device[1]} with ${name}${purpose}`, item: device[0], into: site },
      (later, id) => addTo(later.index.get(id), later),
    )
  );
}

/** Mounts shared storage on the first server that can take it, or else on a new one. */
export function mountOnAnyServer(storage: ElementBase, servers: readonly Server[], context: EditContext): Verdict {
  const { index } = context;
  const mountOn = (now: EditContext, id: ElementId): Verdict => now.drop({ move: storage.id }, id);
  const server = servers.find(({ id }) => mountOn(context, id).ok);
  if (server) return mountOn(context, server.id);
  const holder = mountsOf(index, storage.id).find((mount) => isExclusiveMount(mount, index));
  const why =
    holder && `${storage.name} is already mounted at ${holder.path}, and only one server at a time can mount it.`;
  return why
    ? refuse(why)
    : afterAdding(context, { label: `Mount ${storage.name} on a new server`, item: 'server' }, mountOn);
}
