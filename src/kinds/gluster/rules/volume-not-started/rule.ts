import { patchElement } from '#core/edits/edit.ts';
import { MAX_LISTED, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount } from '#kinds/common/index.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/volume-not-started',
  title: 'Mounted volume is not started',
  severity: 'error',
  effect: 'prevents-start',
  remedy: 'Set “Start volume” so that the volume is started during setup.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes: starting volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
    { title: 'gluster(8), volume start' },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    const mounts = index.by(Mount, 'sourceId', volume.id);
    if (volume.started !== 'no' || mounts.length === 0) return [];
    return [
      {
        message: `${volume.name} is created but never started, although it is mounted by ${formatNames(mounts)}.`,
        related: mounts.slice(0, MAX_LISTED).map(({ id }) => id),
        fix: {
          label: `Start ${volume.name}`,
          edit: (design) => patchElement(design, volume.id, { started: undefined }),
        },
      },
    ];
  },
});
