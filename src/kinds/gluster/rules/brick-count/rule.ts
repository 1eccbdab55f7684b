import { suggest } from '#core/rules/suggest.ts';
import { defineRule } from '#core/rules/rule.ts';
import { completeSet } from '../../edits/newBricks.ts';
import { bricksOf, bricksPerSet } from '../../model/brickSets.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { causeInEmptyPool } from '../causeInEmptyPool.ts';

export const rule = defineRule({
  id: 'gluster/brick-count',
  title: 'Brick count is not a multiple of the set size',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Complete the set with Brick in the palette or from the menu of the volume, or remove the extra bricks.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
    { title: 'gluster(8), volume create' },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const count = bricksOf(index, volume).length;
    const size = bricksPerSet(volume);
    if (count % size === 0) return [];
    const bricks = count === 1 ? 'one brick' : `${count} bricks`;
    const field = volume.form === 'replicate' || volume.form === 'disperse' ? 'setSize' : 'form';
    return [
      {
        field,
        message: `${volume.name} has ${bricks}, which is not a multiple of the ${size} bricks per set.`,
        ...causeInEmptyPool(volume.poolId, index),
        suggestions: suggest(completeSet(volume, index)),
      },
    ];
  },
});
