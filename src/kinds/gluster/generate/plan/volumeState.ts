import type { ElementId } from '#core/model/element.ts';
import { placeholderFields } from '#core/model/unknownFields.ts';
import { Address, Disk, Server } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { brickSetsOf } from '../../model/brickSets.ts';
import { GlusterVolume, Peer } from '../../model/elements.ts';
import { brickPlaces, type BrickPlace } from '../config/brickPlaces.ts';
import { planVolume, serverQuorumRatioOf } from '../config/volumePlan.ts';

export const QUORUM_RATIO = 'cluster.server-quorum-ratio';

export interface PlacedBrick extends BrickPlace {
  /** The brick as glusterd lists it: `host:path`. */
  readonly text: string;
}

/** A volume on one side of a change. */
export interface VolumeState {
  readonly volume: GlusterVolume;
  /** The bricks, by set. */
  readonly sets: readonly (readonly PlacedBrick[])[];
  /** The options that `volume info` lists, including the extra ones and that of the pool. */
  readonly options: ReadonlyMap<string, string>;
}

/** The name of a server in its bricks. A bundle uses the hostname, and an import keeps any other name as the probe name. */
export function brickHostOf(serverId: ElementId, { index }: ViewContext): string {
  const probeName = index.design.imported ? index.by(Peer, 'serverId', serverId)[0]?.probeName : undefined;
  return probeName ?? index.find(Server, serverId)?.hostName ?? '';
}

/** The names and known addresses under which glusterd may list a peer, the one that it was probed with first. */
export function namesOfPeer(serverId: ElementId, { index }: ViewContext): readonly string[] {
  const addresses = index.by(Address, 'serverId', serverId).filter((one) => !placeholderFields(one).includes('ip'));
  const names = [
    index.by(Peer, 'serverId', serverId)[0]?.probeName,
    index.find(Server, serverId)?.hostName,
    ...addresses.map(({ ip }) => ip),
  ];
  return [...new Set(names.flatMap((name) => name ?? []))];
}

/** The device of a brick for a sentence. An import may lack it. */
export function describeDevice({ brick, device }: BrickPlace, { index }: ViewContext): string {
  const disk = index.find(Disk, brick.backingId);
  return disk && placeholderFields(disk).includes('device') ? 'the old disk' : device;
}

export function volumeState(volume: GlusterVolume, side: ViewContext): VolumeState {
  const { index, paths } = side;
  const { options, extraOptions } = planVolume(volume, index);
  const ratio = index
    .by(GlusterVolume, 'poolId', volume.poolId)
    .map((one) => serverQuorumRatioOf(one, index))
    .find((one) => one !== undefined);
  const sets = brickSetsOf(index, volume).map(({ bricks }) =>
    bricks.flatMap(({ id, serverId, path }) =>
      brickPlaces(serverId, index, paths)
        .filter(({ brick }) => brick.id === id)
        .map((place) => ({ ...place, text: `${brickHostOf(serverId, side)}:${path}` })),
    ),
  );
  const all = { ...options, ...extraOptions, ...(ratio !== undefined && { [QUORUM_RATIO]: `${ratio}%` }) };
  return { volume, sets, options: new Map(Object.entries(all)) };
}
