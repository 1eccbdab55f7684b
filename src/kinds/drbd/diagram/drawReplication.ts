import type { ElementId } from '../../../core/model/element.ts';
import type { DiagramPart } from '../../../diagram/model/diagram.ts';
import type { ViewContext } from '../../contract/kind.ts';
import { Replica, Resource, Volume } from '../model/elements.ts';
import { pairOf, resourceFacts } from '../simulation/facts.ts';
import { primariesOf } from '../simulation/primaries.ts';

/** A replica's share of one volume. */
interface Share {
  readonly replica: Replica;
  readonly backingId: ElementId;
}

/**
 * Arrows from the disk that is written to the disks that follow, and for each server the backing disk as the picture of
 * the DRBD volume. Without a primary the arrows show the direction that the design wants.
 */
export function drawReplication(context: ViewContext): DiagramPart[] {
  return context.index.all(Volume).flatMap((volume) => {
    const resource = context.index.find(Resource, volume.resourceId);
    return resource ? drawVolume(volume, resource, context) : [];
  });
}

function drawVolume(volume: Volume, resource: Resource, { index, simulation }: ViewContext): DiagramPart[] {
  const facts = resourceFacts(simulation, resource.id);
  const isApart = (one: Replica, other: Replica): boolean =>
    facts?.connected.includes(pairOf(one.serverId, other.serverId)) === false;
  const isDetached = ({ serverId }: Replica): boolean => facts?.replicas[serverId]?.disk === 'Diskless';
  const replicas = index.by(Replica, 'resourceId', resource.id);
  const shares = replicas.flatMap((replica) =>
    replica.disks.filter((disk) => disk.volumeId === volume.id).map(({ backingId }): Share => ({ replica, backingId })),
  );
  const primaries = primariesOf(resource, simulation);
  const source =
    shares.find(({ replica }) => primaries.includes(replica.serverId)) ??
    shares.find(({ replica }) => replica.role === 'primary') ??
    shares[0];
  if (!source) return [];
  const followers = shares.filter((share) => share !== source);
  const tieBreakers = replicas.filter((replica) => replica.role === 'tie-breaker');
  return [
    ...shares.map((share) => standby(volume, share)),
    ...followers.map((share) => {
      const isCut = isApart(source.replica, share.replica) || [source, share].some((one) => isDetached(one.replica));
      return drawArrow({ volume, resource, source, share, isCut });
    }),
    ...tieBreakers.map((replica) =>
      drawTieBreaker(volume, replica, { source, isCut: isApart(source.replica, replica) }),
    ),
  ];
}

function standby(volume: Volume, { replica, backingId }: Share): DiagramPart {
  return { part: 'stand-in', elementId: volume.id, serverId: replica.serverId, drawnAs: backingId };
}

function drawArrow(line: {
  readonly volume: Volume;
  readonly resource: Resource;
  readonly source: Share;
  readonly share: Share;
  readonly isCut: boolean;
}): DiagramPart {
  const { volume, resource, source, share, isCut } = line;
  const both = resource.mode === 'dual-primary' && share.replica.role === 'primary';
  return {
    part: 'arrow',
    elementId: resource.id,
    // The same for both directions, so that a failover turns the arrow and makes no new one.
    key: [volume.id, ...[share.replica.id, source.replica.id].sort()].join('~'),
    from: source.backingId,
    to: share.backingId,
    label: both ? 'Two-Way Replication' : 'One-Way Replication',
    heads: both ? 'both' : 'forward',
    meaning: 'replication',
    ...(isCut && { isCut }),
  };
}

function drawTieBreaker(
  volume: Volume,
  replica: Replica,
  { source, isCut }: { readonly source: Share; readonly isCut: boolean },
): DiagramPart {
  return {
    part: 'arrow',
    elementId: replica.id,
    key: volume.id,
    from: source.backingId,
    to: replica.serverId,
    label: 'Tiebreaker',
    heads: 'none',
    meaning: 'access',
    ...(isCut && { isCut }),
  };
}
