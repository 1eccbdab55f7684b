import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { brickSetsOf, bricksOf, bricksPerSet } from '../../model/brickSets.ts';
import { serversOverBrickLimit, maxBricksPerServer } from '../../model/serversOverBrickLimit.ts';
import { GlusterVolume, type Brick } from '../../model/elements.ts';
import { hasUniqueBrickPositions } from '../hasUniqueBrickPositions.ts';
import { isInUse } from '../isInUse.ts';

export const rule = defineRule({
  id: 'gluster/set-on-one-server',
  title: 'Too many bricks of a set on one server',
  severity: 'error',
  remedy:
    'Reorder the bricks or add servers, so that a server holds one brick of a replica set, or no more bricks of a dispersed set than its redundancy.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
    {
      title: 'Gluster docs, Brick naming conventions',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Brick-Naming-Conventions/',
    },
  ],
  field: 'setSize',
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const size = bricksPerSet(volume);
    if (size < 2 || !hasUniqueBrickPositions(volume, index)) return [];
    const bricks = bricksOf(index, volume);
    // The order of bricks that hold files is fixed; changing it would only make the design differ from the volume.
    const isSettled = volume.form === 'arbiter' || bricks.some((brick) => isInUse(brick, index));
    const limit = maxBricksPerServer(volume);
    const better = isSettled ? undefined : spreadBricks(bricks, size, limit);
    return brickSetsOf(index, volume).flatMap((set, at) =>
      serversOverBrickLimit(set.bricks, limit).map((crowd) => ({
        message: `Set ${at + 1} of ${volume.name} has ${crowd.length} bricks on ${formatName(index, crowd[0]?.serverId ?? '')}${volume.form === 'disperse' ? `, but tolerates the loss of only ${limit}` : ''}.`,
        related: crowd.map(({ id }) => id),
        fix: better && { label: `Reorder the bricks of ${volume.name} across servers`, edit: orderBricks(better) },
      })),
    );
  },
});

function orderBricks(bricks: readonly Brick[]): Edit {
  return (design) => bricks.reduce((current, { id }, position) => patchElement(current, id, { position }), design);
}

/**
 * Orders bricks so that no set of `size` has more than `limit` on one server, picking the servers with the most unplaced bricks first. Undefined if
 * impossible.
 */
function spreadBricks(bricks: readonly Brick[], size: number, limit: number): readonly Brick[] | undefined {
  const left = new Map<ElementId, Brick[]>();
  for (const brick of bricks) left.set(brick.serverId, [...(left.get(brick.serverId) ?? []), brick]);
  const order: Brick[] = [];
  while (order.length < bricks.length) {
    const set: Brick[] = [];
    for (let round = 0; round < limit; round += 1) {
      const fullest = [...left.values()].sort((a, b) => b.length - a.length);
      for (const list of fullest.slice(0, size - set.length)) set.push(...list.splice(0, 1));
    }
    if (set.length < size) return undefined;
    order.push(...set);
  }
  return order;
}
