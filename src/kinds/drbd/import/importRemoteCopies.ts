import { Address, Arrow, Disk, Filesystem, Network, Server } from '#kinds/common/index.ts';
import { RemoteCopy, Replica, Resource, Volume } from '../model/elements.ts';
import type { Sketch } from '#import/sketch/sketch.ts';
import type { Draft } from '#import/draft.ts';
import type { DraftBuilder } from '#import/draftBuilder.ts';
import { isA } from '#core/model/element.ts';
import type { ElementBase } from '#core/model/element.ts';
import { nextAddress } from '#core/network/addressAllocation.ts';
const LABEL = /^DRBD ([^\s,]{1,90}), protocol A(?:,?\s+lag (\d{1,7}) s)?(?:,?\s+takeover (\d{1,5}) min)?$/;

/** Replaces the arrows with which an export draws remote copies. One stays an arrow if its resource or its disks are not drawn. */
export function importRemoteCopies(_sketch: Sketch, draft: Draft, builder: DraftBuilder): Draft {
  const elements = new Map(draft.elements.map((one) => [one.id, one]));
  for (const arrow of draft.elements.filter((one) => isA(Arrow, one))) {
    const [, name, lag, takeover] = LABEL.exec(arrow.name) ?? [];
    const server = elements.get(arrow.toId);
    if (name === undefined || !isA(Server, server)) continue;
    const resource = resourceOf(name, elements.get(arrow.fromId), builder);
    const disks = resource && freeDisks(resource, server, builder);
    if (!resource || !disks) continue;
    const nodeId = builder.all(Replica).filter(({ resourceId }) => resourceId === resource.id).length;
    builder.add(RemoteCopy, `${name} on ${server.name.slice(0, 90)}`, {
      resourceId: resource.id,
      serverId: server.id,
      nodeId: Math.min(nodeId, 31),
      disks,
      ...(lag !== undefined && { lagSeconds: Number(lag) }),
      ...(takeover !== undefined && { takeoverMinutes: Number(takeover) }),
    });
    attach(server, resource, builder);
    elements.set(resource.id, { ...resource, name, resourceName: name } as Resource);
    elements.delete(arrow.id);
  }
  if (builder.elements.length === 0) return draft;
  return {
    ...draft,
    elements: [...elements.values(), ...builder.elements].map((one) =>
      isA(Resource, one) ? { ...one, generation: '9' } : one,
    ),
  };
}

/** The docs style does not name resources. There, it is the next one on the server or in the cluster where the arrow starts. */
function resourceOf(name: string, from: ElementBase | undefined, builder: DraftBuilder): Resource | undefined {
  const serverIds = [
    from?.id,
    ...builder
      .everything()
      .flatMap((one) => ('clusterId' in one && 'serverId' in one && one.clusterId === from?.id ? [one.serverId] : [])),
  ];
  const own = builder
    .all(Resource)
    .filter(
      ({ id }) =>
        !builder.all(RemoteCopy).some(({ resourceId }) => resourceId === id) &&
        builder.all(Replica).some(({ resourceId, serverId }) => resourceId === id && serverIds.includes(serverId)),
    );
  return own.find(({ resourceName }) => resourceName === name) ?? own[0];
}

function freeDisks(resource: Resource, server: Server, builder: DraftBuilder): RemoteCopy['disks'] | undefined {
  const used = [
    ...[...builder.all(Replica), ...builder.all(RemoteCopy)].flatMap(({ disks }) => disks),
    ...builder.all(Filesystem),
  ].map(({ backingId }) => backingId);
  const free = builder
    .all(Disk)
    .filter(({ id, serverId, purpose }) => serverId === server.id && purpose !== 'os' && !used.includes(id));
  const volumes = builder.all(Volume).filter(({ resourceId }) => resourceId === resource.id);
  return free.length < volumes.length
    ? undefined
    : volumes.map(({ id }, at) => ({ volumeId: id, backingId: free[at]?.id ?? '' }));
}

function attach({ id: serverId }: Server, { networkIds }: Resource, builder: DraftBuilder): void {
  const network = builder.all(Network).find(({ id }) => id === networkIds[0]);
  const addresses = builder.all(Address).filter(({ networkId }) => networkId === network?.id);
  if (!network || addresses.some((one) => one.serverId === serverId)) return;
  const ip = nextAddress(network.cidr, (text) => addresses.every((one) => one.ip !== text)) ?? '';
  builder.add(Address, ip, { serverId, networkId: network.id, ip });
}
