import { defineFileRule } from '#core/rules/defineFileRule.ts';
import { setOf } from '../../model/brickSets.ts';

export const rule = defineFileRule({
  id: 'gluster/split-brain',
  title: 'GlusterFS reports files in split-brain',
  severity: 'warning',
  effect: 'starts-split',
  remedy:
    'Choose the valid copy of each entry with gluster volume heal VOLUME split-brain. Then import the files again, or mark the faults as repaired.',
  sources: [{ title: 'Gluster Troubleshooting Guide, Heal info and split-brain resolution' }],
  isObserved: true,
  effectOf: ({ id }, _mistake, { index }) => ({
    type: 'starts-split',
    elementIds: setOf(id, index)?.bricks.map((one) => one.id) ?? [],
  }),
});
