import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/arbiter-quorum-changed',
  title: 'Client quorum defeats the arbiter',
  severity: 'error',
  effect: 'risks-split-brain',
  remedy: 'Set the client quorum to auto.',
  sources: [
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume) {
    if (volume.form !== 'arbiter' || volume.quorumType === 'default' || volume.quorumType === 'auto') return [];
    // Two of three bricks is a majority, as with auto.
    if (volume.quorumType === 'fixed' && volume.quorumCount !== 1) return [];
    return [
      {
        message: `${volume.name} has the client quorum ${volume.quorumType}, but its arbiter requires a majority of the bricks.`,
        fix: {
          label: `Set the client quorum of ${volume.name} to auto`,
          edit: (design) => patchElement(design, volume.id, { quorumType: 'auto', quorumCount: undefined }),
        },
      },
    ];
  },
});
