import { defineRule } from '../../../../core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/disperse-shape',
  title: 'Invalid dispersed volume configuration',
  severity: 'error',
  remedy: 'Use at least three bricks per set, of which fewer than half are redundancy bricks.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
    { title: 'gluster(8), volume create' },
  ],
  appliesTo: [GlusterVolume],
  check(volume) {
    if (volume.form !== 'disperse') return [];
    const { setSize, redundancy } = volume;
    if (setSize >= 3 && redundancy >= 1 && redundancy * 2 < setSize && setSize - redundancy <= 16) return [];
    return [
      {
        message: `${volume.name} has a disperse count of ${setSize} and a redundancy of ${redundancy}, which GlusterFS rejects.`,
      },
    ];
  },
});
