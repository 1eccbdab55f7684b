import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/replica-2-with-auto-quorum',
  title: 'Replica 2 with auto quorum depends on the first brick',
  severity: 'warning',
  remedy: 'Add an arbiter brick on a third server.',
  sources: [
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
  ],
  appliesTo: [GlusterVolume],
  originFields: ['gluster-volume.quorumType'],
  check(volume) {
    if (volume.form !== 'replicate' || volume.setSize !== 2 || volume.quorumType !== 'auto') return [];
    return [
      {
        message: `${volume.name} has two replicas with client quorum auto. It tolerates the loss of the second brick of a set, but stops if the first fails.`,
      },
    ];
  },
});
