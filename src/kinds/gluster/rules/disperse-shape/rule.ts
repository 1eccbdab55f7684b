import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/disperse-shape',
  title: 'Invalid dispersed volume configuration',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Use 2 to 16 data bricks per set, and at least one redundancy brick but fewer than data bricks.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
    { title: 'gluster(8), volume create' },
  ],
  field: 'redundancy',
  appliesTo: [GlusterVolume],
  check(volume) {
    if (volume.form !== 'disperse') return [];
    const { setSize, redundancy } = volume;
    const limit = violatedLimit(setSize, redundancy);
    if (limit === undefined) return [];
    return [
      { message: `${volume.name} has a disperse count of ${setSize} and a redundancy of ${redundancy}, but ${limit}.` },
    ];
  },
});

function violatedLimit(setSize: number, redundancy: number): string | undefined {
  if (setSize < 3) return 'a dispersed set requires at least 3 bricks';
  if (redundancy < 1) return 'a dispersed set requires at least 1 redundancy brick';
  if (redundancy * 2 >= setSize) return 'the redundancy must be less than half of the bricks';
  const data = setSize - redundancy;
  return data > 16 ? `GlusterFS supports at most 16 data bricks per set, not ${data}` : undefined;
}
