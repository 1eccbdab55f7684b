import type { ElementId } from '#core/model/element.ts';
import type { RowState } from '#diagram/model/cardParts.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import { Disk, mayName } from '#kinds/common/index.ts';
import type { DrawContext, ViewContext } from '#kinds/contract/kind.ts';
import { RemoteCopy, Replica, Resource, Volume } from '../model/elements.ts';
import { volumeFacts } from '../simulation/facts.ts';
import { primariesOf } from '../simulation/primaries.ts';
import { markRoles } from './markRoles.ts';
import { isDisconnected, replicationOf } from './replicationOf.ts';
import { remoteCopyParts } from './remoteCopyParts.ts';

/** Shows the DRBD resource and its role on each backing disk, and draws replication lines between the disks. */
export function diagram(context: DrawContext): readonly DiagramPart[] {
  const volumes = context.index.all(Volume).flatMap((volume) => {
    const resource = context.index.find(Resource, volume.resourceId);
    return resource ? volumeParts(volume, resource, context) : [];
  });
  return [
    ...volumes,
    ...context.index.all(RemoteCopy).flatMap((copy) => remoteCopyParts(copy, context)),
    ...markRoles(context),
  ];
}

function volumeParts(volume: Volume, resource: Resource, context: DrawContext): DiagramPart[] {
  const { index } = context;
  const hasSeveral = index.by(Volume, 'resourceId', resource.id).length > 1;
  const name = mayName(resource.id, context)
    ? `DRBD ${resource.resourceName}${hasSeveral ? `/${volume.number}` : ''}`
    : 'DRBD';
  const backingOf = (replica: Replica): ElementId | undefined =>
    replica.disks.find((disk) => disk.volumeId === volume.id)?.backingId;
  const ownDiskOf = (replica: Replica): ElementId | undefined => index.find(Disk, backingOf(replica))?.id;
  const rowOf = (replica: Replica): string => ownDiskOf(replica) ?? `${replica.id}~${volume.id}`;

  const holders = index.by(Replica, 'resourceId', resource.id).filter((replica) => backingOf(replica) !== undefined);
  const rows = index.by(Replica, 'resourceId', resource.id).flatMap((replica): DiagramPart[] => {
    const state = stateOf(replica, { volume, resource }, context);
    const [diskId, backingId] = [ownDiskOf(replica), backingOf(replica)];
    if (diskId !== undefined) {
      // The line between two disks shows what they hold.
      const docs = { isOptional: holders.length === 2 };
      return [{ part: 'annotation', elementId: diskId, detail: name, usedAs: name, state, docs }];
    }
    // A replica gets its own row if it has no disk on this card: it is a tiebreaker, or its LUN is on another card.
    const own = { elementId: replica.id, key: volume.id };
    const details = backingId === undefined ? ['diskless'] : [];
    const row = {
      ...own,
      cardId: replica.serverId,
      section: 'disk',
      icon: 'disk',
      label: name,
      details,
      docs: { description: backingId === undefined ? ['tiebreaker, no data'] : [] },
    } as const;
    if (backingId === undefined) return [{ part: 'row', ...row, state }];
    const ends = { from: rowOf(replica), to: backingId, serverId: replica.serverId };
    return [
      { part: 'row', ...row, state },
      {
        part: 'link',
        ...own,
        key: `${volume.id}~backing`,
        ...ends,
        meaning: 'use',
        heads: 'forward',
        label: [],
      },
    ];
  });
  const set = { id: volume.id, isMesh: true };
  const orderOf = (replica: Replica): number => index.get(replica.serverId)?.order ?? 0;
  const links = replicationOf(volume, resource, context).map(({ source, target, ...line }): DiagramPart => {
    const common = { ...line, part: 'link', to: rowOf(target) } as const;
    if (target.role !== 'tie-breaker') {
      const label = line.heads === 'both' ? 'Two-Way Replication' : 'One-Way Replication';
      const docs = { label, subject: name, set };
      return {
        ...common,
        from: rowOf(source),
        meaning: 'replication',
        label: [name, `protocol ${resource.protocol}`],
        docs,
      };
    }
    // A tiebreaker connects to every replica, but its line is drawn only to the nearest replica that it still reaches.
    const distanceTo = (replica: Replica): number => Math.abs(orderOf(replica) - orderOf(target));
    const nearestFirst = holders.toSorted((a, b) => distanceTo(a) - distanceTo(b));
    const reached = nearestFirst.find((replica) => !isDisconnected(replica, target, context.simulation));
    return {
      ...common,
      from: rowOf(reached ?? nearestFirst[0] ?? source),
      meaning: 'vote',
      label: [],
      detourLabel: `${name}, tiebreaker`,
      isCut: !reached,
      docs: { subject: name, set, line: 'dashed' },
    };
  });
  // On each server, the replica represents the DRBD volume.
  const standIns = holders.map((replica): DiagramPart => ({
    part: 'stand-in',
    elementId: volume.id,
    serverId: replica.serverId,
    drawnAs: rowOf(replica),
  }));
  return [...rows, ...links, ...standIns];
}

function stateOf(
  { serverId, role }: Replica,
  { volume, resource }: { readonly volume: Volume; readonly resource: Resource },
  { simulation, offerOf }: ViewContext,
): RowState {
  if (simulation.failed.has(serverId) || simulation.fenced.has(serverId)) return { word: 'offline', tone: 'bad' };
  if (role === 'tie-breaker') return { word: 'Tiebreaker', tone: 'standby' };
  const disk = volumeFacts(simulation, resource.id, volume.id)?.replicas[serverId]?.disk ?? 'UpToDate';
  const isPrimary = primariesOf(resource, simulation).includes(serverId);
  if (isPrimary && offerOf(volume.id, serverId).access === 'none') return { word: 'no access', tone: 'bad' };
  if (disk !== 'UpToDate') return { word: disk, tone: 'caution' };
  return isPrimary ? { word: 'Primary', tone: 'active' } : { word: 'Secondary', tone: 'standby' };
}
