import { suggest } from '#core/rules/suggest.ts';
import { defineRule } from '#core/rules/rule.ts';
import { completeSet } from '../../edits/newBricks.ts';
import { bricksOf } from '../../model/brickSets.ts';
import { GlusterVolume } from '../../model/elements.ts';
import { causeInEmptyPool } from '../causeInEmptyPool.ts';

export const rule = defineRule({
  id: 'gluster/volume-without-bricks',
  title: 'Volume has no bricks',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Add bricks with Brick in the palette or from the menu of the volume.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    return bricksOf(index, volume).length > 0
      ? []
      : [
          {
            message: `${volume.name} has no bricks, so it cannot store data.`,
            ...causeInEmptyPool(volume.poolId, index),
            suggestions: suggest(completeSet(volume, index)),
          },
        ];
  },
});
