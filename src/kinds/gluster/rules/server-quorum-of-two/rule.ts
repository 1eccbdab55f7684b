import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { GlusterVolume, Peer, Pool } from '../../model/elements.ts';
import { peersNeeded } from '../../simulation/serverQuorum.ts';

export const rule = defineRule({
  id: 'gluster/server-quorum-of-two',
  title: 'Server quorum with only two peers',
  severity: 'warning',
  remedy: 'Add a third peer, or disable server quorum.',
  sources: [
    {
      title: 'Gluster docs, Arbiter volumes and quorum options',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/arbiter-volumes-and-quorum/',
    },
  ],
  appliesTo: [GlusterVolume],
  check(volume, { index }) {
    if (volume.serverQuorum === 'off' || index.by(Peer, 'poolId', volume.poolId).length !== 2) return [];
    if (peersNeeded(index.find(Pool, volume.poolId), 2) < 2) return [];
    return [
      {
        message: `${volume.name} uses server quorum in a pool of two peers, so the failure of either stops the bricks of the other.`,
        fix: {
          label: `Disable server quorum for ${volume.name}`,
          edit: (design) => patchElement(design, volume.id, { serverQuorum: 'off' }),
        },
      },
    ];
  },
});
