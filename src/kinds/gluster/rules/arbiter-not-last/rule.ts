import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { brickSetsOf } from '../../model/brickSets.ts';
import { Brick, GlusterVolume } from '../../model/elements.ts';
import { hasUniqueBrickPositions } from '../hasUniqueBrickPositions.ts';

export const rule = defineRule({
  id: 'gluster/arbiter-not-last',
  title: 'Arbiter is not the last brick of its set',
  severity: 'warning',
  remedy:
    'Before creating the volume, move the arbiter to the last position in its set. For an existing volume, rename the bricks to match their actual roles.',
  sources: [
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
    { title: 'gluster(8), volume create' },
  ],
  appliesTo: [Brick],
  check(brick, { index }) {
    const arbiter = arbiterBeside(index).get(brick.id);
    if (!arbiter || !ARBITER.test(brick.name)) return [];
    return [
      {
        message: `${formatQualifiedName(brick, index)} is named as the arbiter of its set, but GlusterFS uses the last brick, ${arbiter.name}, as the arbiter.`,
        related: [arbiter.id],
      },
    ];
  },
});

const ARBITER = /\barbiter\b/i;

/** Maps each data brick to the arbiter of its set. The arbiter is undetermined if the brick order is ambiguous. */
const arbiterBeside = memoize((index: DesignIndex) => {
  const volumes = index.all(GlusterVolume).filter((volume) => hasUniqueBrickPositions(volume, index));
  const sets = volumes.flatMap((volume) => brickSetsOf(index, volume));
  const pairs = sets.flatMap(({ bricks, arbiter }) =>
    arbiter === undefined
      ? []
      : bricks.filter((brick) => brick !== arbiter).map((brick) => [brick.id, arbiter] as const),
  );
  return new Map(pairs);
});
