import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'gluster/client-quorum-off',
  title: 'No effective client quorum with three or more replicas',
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
  originFields: ['gluster-volume.quorumType'],
  check(volume) {
    if (volume.form !== 'replicate' || volume.setSize < 3 || !isQuorumTooLow(volume)) return [];
    return [
      {
        message: `${volume.name} has ${volume.setSize} replicas, but its client quorum allows a minority to write.`,
        fix: {
          label: `Set the client quorum of ${volume.name} to auto`,
          edit: (design) => patchElement(design, volume.id, { quorumType: 'auto', quorumCount: undefined }),
        },
      },
    ];
  },
});

function isQuorumTooLow({ quorumType, quorumCount, setSize }: GlusterVolume): boolean {
  return quorumType === 'none' || (quorumType === 'fixed' && quorumCount !== undefined && quorumCount * 2 <= setSize);
}
