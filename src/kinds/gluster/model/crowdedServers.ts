import { groupBy } from '../../../core/model/groupBy.ts';
import type { Brick } from './elements.ts';

/** The bricks of a set on each server that holds more than `limit` of them. */
export function crowdedServers(bricks: readonly Brick[], limit: number): readonly (readonly Brick[])[] {
  return [...groupBy(bricks, ({ serverId }) => serverId).values()].filter((crowd) => crowd.length > limit);
}
