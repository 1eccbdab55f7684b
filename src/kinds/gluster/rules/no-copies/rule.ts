import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/no-copies',
  title: 'Volume has no redundancy',
  severity: 'error',
  labSeverity: 'warning',
  remedy: 'Replicate the volume, or add redundancy bricks.',
  sources: [
    {
      title: 'Gluster docs, Setting up volumes',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Setting-Up-Volumes/',
    },
  ],
  field: 'form',
  appliesTo: [GlusterVolume],
  check(volume) {
    const isSingle = volume.form === 'distribute' || (volume.form === 'replicate' && volume.setSize === 1);
    return isSingle ? [{ message: `${volume.name} stores each file on only one brick.` }] : [];
  },
});
