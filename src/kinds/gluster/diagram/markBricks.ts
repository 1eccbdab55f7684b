import type { DiagramMark, DiagramPart } from '#diagram/model/diagram.ts';
import { wiringOf } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { brickSetsOf, bricksOf } from '../model/brickSets.ts';
import type { Brick, GlusterVolume } from '../model/elements.ts';
import { stopsBricks } from '../simulation/serverQuorum.ts';

/** Marks the disks of arbiters, those of bricks that are stopped for lack of server quorum although the disks work, and a volume that failures have stopped. */
export function markBricks(volume: GlusterVolume, { index, simulation, offerOf }: ViewContext): DiagramPart[] {
  const [wiring, bricks] = [wiringOf(index, simulation), bricksOf(index, volume)];
  const stopped = bricks.filter(({ serverId }) => stopsBricks(volume, serverId, wiring));
  const isDown =
    simulation.failed.size + simulation.isolations.length > 0 &&
    bricks.every(({ serverId }) => offerOf(volume.id, serverId).access === 'none');
  return [
    ...stopped.flatMap((brick) => mark(brick, { access: 'none' })),
    ...brickSetsOf(index, volume).flatMap(({ arbiter }) => mark(arbiter, { partial: 'arbiter, metadata only' })),
    ...(isDown ? [{ part: 'mark', elementId: volume.id, access: 'none' } as const] : []),
  ];
}

function mark(brick: Brick | undefined, status: Pick<DiagramMark, 'access' | 'partial'>): DiagramPart[] {
  return brick?.backingId === undefined ? [] : [{ part: 'mark', elementId: brick.backingId, ...status }];
}
